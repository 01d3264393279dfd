package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.server.config.ScrubOptions;
import dev.paxoskv.node.server.replica.StorageAround;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ScrubberTest {
    private static final Duration SHORT = Duration.ofMillis(10);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final long FAST = 1L << 40;

    private final CountedScrubs storage = new CountedScrubs();

    /** A storage whose scrubs read a given number of bytes. */
    private static final class CountedScrubs extends StorageAround {
        private final Semaphore scrubs = new Semaphore(0);
        private volatile int bytes = 1000;
        private volatile long last;

        CountedScrubs() {
            super(StorageEngines.named("memory").open(Path.of("unused"), StorageOptions.defaults()));
        }

        @Override
        public void scrub(IntConsumer onRead) {
            scrubs.release();
            onRead.accept(bytes);
        }

        @Override
        public long lastScrub() {
            return last;
        }

        @Override
        public void scrubbed(long millis) {
            last = millis;
        }
    }

    @Test
    void scrubsAgainAndAgain() throws InterruptedException {
        try (Scrubber scrubber = new Scrubber(storage, new ScrubOptions(SHORT, FAST), _ -> {})) {
            scrubber.start();
            storage.scrubs.acquire(3);
        }
    }

    @Test
    void aRestartContinuesTheInterval() throws InterruptedException {
        storage.last = System.currentTimeMillis() - WEEK.toMillis();
        try (Scrubber scrubber = new Scrubber(storage, new ScrubOptions(WEEK, FAST), _ -> {})) {
            scrubber.start();
            storage.scrubs.acquire();
        }
    }

    @Test
    void theFirstIntervalBeginsWithTheFirstStart() {
        try (Scrubber scrubber = new Scrubber(storage, new ScrubOptions(WEEK, FAST), _ -> {})) {
            scrubber.start();
        }
        assertThat(storage.last).isPositive();
        assertThat(storage.scrubs.availablePermits()).isZero();
    }

    @Test
    void limitsTheReadRate() {
        CompletableFuture<Long> completed = new CompletableFuture<>();
        try (Scrubber scrubber = new Scrubber(storage, new ScrubOptions(Duration.ZERO, 10_000), completed::complete)) {
            long begun = System.nanoTime();
            scrubber.request();
            assertThat(completed.join()).isEqualTo(1000);
            assertThat(System.nanoTime() - begun)
                    .isGreaterThanOrEqualTo(Duration.ofMillis(100).toNanos());
        }
    }

    @Test
    void closeEndsAScrub() throws InterruptedException {
        storage.bytes = Integer.MAX_VALUE;
        try (Scrubber scrubber = new Scrubber(storage, new ScrubOptions(Duration.ZERO, 1), _ -> {})) {
            scrubber.request();
            storage.scrubs.acquire();
        }
        assertThat(storage.last).as("the time of a complete scrub").isZero();
    }
}
