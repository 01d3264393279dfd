package dev.paxoskv.node.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class KubeletProbesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final KubeletProbes probes = new KubeletProbes(nanos::get);

    @Test
    void doesNotWaitWithoutAKubelet() {
        assertThat(probes.awaitNext()).isFalse();
    }

    @Test
    void doesNotWaitIfTheLastProbeWasLongAgo() {
        probes.answered();
        nanos.set(Duration.ofSeconds(4).toNanos());
        assertThat(probes.awaitNext()).isFalse();
    }

    @Test
    void waitsForTheNextProbe() {
        probes.answered();
        CompletableFuture<Boolean> next = CompletableFuture.supplyAsync(probes::awaitNext);
        while (!next.isDone()) {
            probes.answered();
            Thread.yield();
        }
        assertThat(next).isCompletedWithValue(true);
    }
}
