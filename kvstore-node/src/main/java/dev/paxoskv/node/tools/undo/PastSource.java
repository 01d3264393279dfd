package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.undo.kubernetes.KeyReader;
import dev.paxoskv.node.undo.Difference;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A source of old values: the history of the cluster, an archive or a snapshot. An instance serves one plan. If it lacks
 * something, a backup throws an {@link ArchiveException}, and the cluster a {@link ClusterKeys.NoHistoryException}. A point
 * that is null stands for the newest state of a snapshot.
 */
public interface PastSource {

    /** Whether other sources are asked first. */
    default boolean isLastResortFor(@Nullable PointInTime point) {
        return false;
    }

    /** Tells the user that it is about to be read. */
    default void announce() {}

    /** Returns the state at a point. */
    PastState at(@Nullable PointInTime point) throws IOException;

    /** Returns the last state that it has from before the deletion of a namespace or CRD. */
    PastState beforeDeletion(BringBack goal) throws IOException;

    /**
     * Reports the keys that differ, in their order, at least those of the selected kind. The result describes the older state, or
     * the first of the goal's revisions.
     */
    Provenance compare(KeyGoal goal, Consumer<Difference> receiver) throws IOException;

    /**
     * Old keys, which can be read until this is closed.
     *
     * @param erased gets the keys that a read has left out, because their values are erased
     */
    record PastState(Provenance provenance, KeyReader keys, Collection<byte[]> erased, Runnable release)
            implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /**
     * What a source knows of a revision that it has read.
     *
     * @param written a clause with its time; empty if that is unknown
     * @param isComplete whether the source has all changes that the answer depends on
     * @param remark follows the description of the state
     */
    record Provenance(long revision, String written, Author author, boolean isComplete, String remark) {
        Provenance(long revision, long millis, Author author, boolean isComplete, String remark) {
            this(revision, millis != 0 ? ", written at " + Times.withAge(millis) : "", author, isComplete, remark);
        }

        Goal.Baseline baseline(long backTo, String name) {
            return new Goal.Baseline(backTo, name + remark, isComplete);
        }
    }
}
