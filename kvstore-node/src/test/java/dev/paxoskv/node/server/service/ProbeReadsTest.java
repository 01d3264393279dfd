package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.ReadView;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProbeReadsTest {
    private final LocalKeyValueService node = new LocalKeyValueService();
    private final CompletableFuture<ReadView> held = node.holdNextRead();

    @Test
    void onlyProbesThatOverlapShareARead() {
        ProbeReads probes = new ProbeReads(node, Duration.ofHours(1));
        probes.read(Consistency.LINEARIZABLE).cancel(false);
        CompletableFuture<Boolean> second = probes.read(Consistency.LINEARIZABLE);
        assertThat(second).isNotDone();

        held.complete(node.applied());
        assertThat(second).isCompletedWithValue(true);
        assertThat(probes.read(Consistency.LINEARIZABLE)).isCompletedWithValue(true);
        assertThat(node.reads()).hasSize(2);
    }

    @Test
    void aReadThatHangsFailsItsProbe() {
        assertThat(new ProbeReads(node, Duration.ofMillis(1))
                        .read(Consistency.LINEARIZABLE)
                        .join())
                .isFalse();
    }
}
