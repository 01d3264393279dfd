package dev.paxoskv.node.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class KubeletProbesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final KubeletProbes probes = new KubeletProbes(() -> false, nanos::get);

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 2", "100, 3"})
    void answersWhenTheNodeHasRecoveredOrTheTimeIsOver(int checksWithoutLeader, int expectedChecks) {
        AtomicInteger checks = new AtomicInteger();
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        Vertx vertx = Vertx.vertx();
        try {
            new KubeletProbes(() -> checks.getAndIncrement() < checksWithoutLeader, nanos::get)
                    .whenSettled(vertx, 3, () -> answered.complete(checks.get()));
            assertThat(answered.join()).isEqualTo(expectedChecks);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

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
            Thread.onSpinWait();
        }
        assertThat(next).isCompletedWithValue(true);
    }
}
