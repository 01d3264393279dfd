package dev.paxoskv.node.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # ready, seconds, limit, evicts
            false, 60, 200000, false
            false,  2,  60000, true
            true,   2,  60000, false
            true,  11,  60000, true
            true,   2,  40000, true
            """)
    void aStreamThatWaitsForTheNodeHasMoreTime(boolean isReady, int seconds, long limit, boolean evicts) {
        AtomicLong most = new AtomicLong(Long.MAX_VALUE);
        List<WatchOutbox<?>> clients = new ArrayList<>();
        Backlog backlog = new Backlog(clients, most::get);
        WatchOutbox<Void> outbox = new WatchOutbox<>(() -> {}, _ -> {}, _ -> {}, new Counts(), backlog);
        clients.add(outbox);
        byte[] key = {'a'};
        Watcher watcher = new Watcher(WatchRequest.ofKey(key, 2), Principal.NODE, outbox, 0, new OpenWatchers());
        assertThat(outbox.offer(
                        watcher, List.of(new KeyChange(key, new Version(2, 0, 2, 1, 0, new byte[100_000]))), 2, true))
                .isTrue();

        outbox.setReady(isReady);
        most.set(limit);
        backlog.limit(outbox.lastRead() + TimeUnit.SECONDS.toNanos(seconds));
        assertThat(watcher.hasGap()).isEqualTo(evicts);
    }
}
