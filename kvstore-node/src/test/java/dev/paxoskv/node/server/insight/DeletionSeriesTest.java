package dev.paxoskv.node.server.insight;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events for keys that are deleted one by one, on the real state machine. */
class DeletionSeriesTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final DeletionSeries series = new DeletionSeries();
    private final Timeline timeline = new Timeline();

    @AfterEach
    void stop() {
        store.watches().close();
    }

    private void put(String prefix, int from, int to) {
        for (int i = from; i < to; i++) {
            store.write(Put.of((prefix + i).getBytes(UTF_8), new byte[0])).join();
        }
    }

    private void delete(String prefix, int from, int to) {
        for (int i = from; i < to; i++) {
            DeleteRange delete = DeleteRange.of((prefix + i).getBytes(UTF_8));
            series.add(requireNonNull(Deletion.of(delete, store.write(delete).join())));
        }
    }

    private List<String> check() {
        series.check(store.read(Consistency.STALE).join()).forEach(each -> timeline.deleted(0, each));
        return timeline.since(0).events().stream()
                .map(event -> event.text() + " "
                        + new String(requireNonNull(event.deletion()).knownPrefix(), UTF_8))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/eu/", "/registry/pods/shop/", "user:"})
    void aSlowSeriesIsOneEventWithItsPrefixAndItsFirstRevision(String prefix) {
        put(prefix, 0, 30);
        put("other/", 0, 8);

        delete(prefix, 0, 4);
        assertThat(check()).isEmpty();
        delete("other/", 0, 1);
        delete(prefix, 4, 15);
        assertThat(check()).hasSize(1);
        delete(prefix, 15, 30);

        assertThat(check()).containsExactly("Revisions 40 to 70 deleted at least 30 keys. " + prefix);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 300})
    void aQueueIsNoEvent(int length) {
        put("jobs/", 0, length);
        for (int i = 0; i < 100; i++) {
            put("jobs/", length + i, length + i + 1);
            delete("jobs/", i, i + 1);
            if (i % 20 == 19) {
                assertThat(check()).isEmpty();
            }
        }
    }

    @Test
    void aPauseEndsASeriesAndACompactionHidesNone() {
        put("shop/", 0, 18);
        delete("shop/", 0, 1);
        for (int i = 0; i < 4; i++) {
            assertThat(check()).isEmpty();
        }

        delete("shop/", 1, 18);
        store.write(new Compact(37)).join();

        assertThat(check()).containsExactly("Revisions 21 to 37 deleted at least 17 keys. shop/");
    }
}
