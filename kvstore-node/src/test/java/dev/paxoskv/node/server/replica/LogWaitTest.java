package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogWaitTest {
    private final List<Barrier> barriers = new ArrayList<>();
    private final List<Long> waitedMillis = new ArrayList<>();
    private Duration sync = Duration.ZERO;

    private final LogWait wait = new LogWait(() -> {
        barriers.add(new Barrier());
        return barriers.getLast();
    });

    /** Takes as long as a sync, without a clock. */
    private final class Barrier extends CompletableFuture<Void> {
        @Override
        public @Nullable Void get(long timeout, TimeUnit unit) throws TimeoutException {
            waitedMillis.add(unit.toMillis(timeout));
            if (unit.toMillis(timeout) < sync.toMillis()) {
                throw new TimeoutException();
            }
            complete(null);
            return null;
        }
    }

    @Test
    void hungDiskIsAwaitedOnce() {
        sync = Duration.ofDays(1);
        for (int round = 0; round < 10; round++) {
            assertThat(wait.awaitDurable()).isFalse();
        }

        assertThat(waitedMillis).containsExactly(LogWait.SHORTEST.toMillis());
    }

    @Test
    void lateBarrierDoesNotCountForLaterRecords() {
        sync = Duration.ofDays(1);
        assertThat(wait.awaitDurable()).isFalse();
        barriers.getLast().complete(null);

        assertThat(wait.awaitDurable()).isFalse();
    }

    @Test
    void slowDiskGetsItsCheckpointAndFastOneShortWaitsAgain() {
        sync = Duration.ofMillis(300);
        while (!wait.awaitDurable()) {
            barriers.getLast().complete(null);
        }
        sync = Duration.ZERO;
        for (int checkpoint = 0; checkpoint < 3; checkpoint++) {
            assertThat(wait.awaitDurable()).isTrue();
        }

        assertThat(waitedMillis).containsExactly(100L, 200L, 400L, 200L, 100L, 100L);
    }
}
