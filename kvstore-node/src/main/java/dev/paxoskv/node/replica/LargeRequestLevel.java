package dev.paxoskv.node.replica;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Reason;
import dev.paxoskv.node.statemachine.command.Limits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Raises the feature level for the first large write. Until then, older versions can read the log and the snapshots. */
final class LargeRequestLevel {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_MILLIS = 50;

    private LargeRequestLevel() {}

    /** Completes with whether this node knows that the cluster has the level. */
    static CompletableFuture<Boolean> raise(ClusterAdmin cluster) {
        return attempt(cluster, System.nanoTime() + PATIENCE_NANOS);
    }

    private static CompletableFuture<Boolean> attempt(ClusterAdmin cluster, long endNanos) {
        return cluster.confirmed().thenCompose(view -> {
            boolean reached = view.featureLevel() >= Limits.LARGE_REQUESTS_LEVEL;
            if (reached || System.nanoTime() - endNanos >= 0) {
                return CompletableFuture.completedFuture(reached);
            }
            Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            return cluster.change(view.epoch(), new Change.RaiseFeatures(Limits.LARGE_REQUESTS_LEVEL))
                    .thenComposeAsync(outcome -> attempt(cluster, isFinal(outcome) ? System.nanoTime() : endNanos), later);
        });
    }

    /** The write must not wait for a member that is down, because other writes wait for their turn behind it. */
    private static boolean isFinal(ChangeOutcome outcome) {
        return outcome instanceof ChangeOutcome.Rejected rejected && rejected.reason() == Reason.FEATURE_LEVEL;
    }
}
