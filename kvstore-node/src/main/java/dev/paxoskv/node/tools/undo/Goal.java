package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a user asks {@code diff}, {@code revert} or {@code apply} to find. It reads old values from any {@link PastSource}.
 *
 * @param <P> the result
 */
public sealed interface Goal<P> permits KeyGoal, BringBack {

    /**
     * The old state to which a plan goes back.
     *
     * @param description names it with its time and age
     * @param isComplete whether all changes that the plan depends on are known
     */
    record Baseline(long revision, String description, boolean isComplete) {}

    /** Null if the source supplies the point. */
    @Nullable PointInTime point();

    /** The keys that it reads. */
    KeyRange range();

    /** Makes the plan, or passes on the exception of a source that lacks the point. */
    P planFrom(PastSource source, Planning planning) throws IOException;

    /** Returns the failure if there is no backup, and the history of the cluster is too short, for this reason. */
    OperationFailure notInHistory(ClusterKeys cluster, String reason);

    /** Says how to ask for the point of a snapshot instead. */
    String withoutPoint();
}
