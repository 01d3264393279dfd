package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import java.time.Duration;
import java.util.function.Supplier;

/** Repeats assertions until they hold. They ask all nodes, so it leaves the nodes time between two attempts. */
final class Eventually {
    private static final Duration PATIENCE =
            Duration.ofSeconds(Long.getLong("careless.patience", TestCluster.PATIENCE.toSeconds()));
    private static final Duration PAUSE = Duration.ofMillis(300);

    private Eventually() {}

    /** Returns the first result, or throws the last failed assertion. Other exceptions end the wait at once. */
    static <T> T get(Supplier<T> attempt) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (AssertionError notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
                Await.pause(PAUSE.toNanos());
            }
        }
    }

    static void holds(Runnable assertions) {
        var _ = get(() -> {
            assertions.run();
            return true;
        });
    }
}
