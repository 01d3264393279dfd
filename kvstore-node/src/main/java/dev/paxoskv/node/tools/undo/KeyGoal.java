package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.tools.undo.PastSource.Provenance;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import java.util.Iterator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A goal for plain keys. Its plan consists of the differences that it reports, in key order. */
public sealed interface KeyGoal extends Goal<Goal.Baseline> {
    Selection keys();

    /** Undoes all changes after a point. */
    record BackTo(Selection keys, @Nullable PointInTime point) implements KeyGoal {
        @Override
        public Baseline planFrom(PastSource source, Planning planning) throws IOException {
            try (PastSource.PastState then = source.at(point)) {
                Iterator<KeyValue> older = then.keys().range(keys.start(), keys.end(), true);
                Iterator<KeyValue> current = planning.cluster.keys(keys, null);
                if (!older.hasNext() && !current.hasNext()) {
                    planning.warn("neither that state nor the current one has " + keys.describe() + advice(keys));
                }
                Difference.between(older, current, planning::report);
                return baseline(point, then.provenance());
            }
        }
    }

    /** Restores the keys that were deleted after a point and are still missing, with their last values. */
    record Undelete(Selection keys, @Nullable PointInTime point) implements KeyGoal {
        @Override
        public Baseline planFrom(PastSource source, Planning planning) throws IOException {
            Provenance found = source.deletedSince(point, keys, planning.reporting(keys));
            if (!planning.hasReported()) {
                planning.warn("there is no deletion of " + keys.describe() + " to undo" + advice(keys));
            }
            return baseline(point, found);
        }
    }

    /** Undoes the changes of one revision, and keeps later ones. */
    record UndoRevision(Selection keys, long revision) implements KeyGoal {
        @Override
        public PointInTime point() {
            return new PointInTime.Revision(revision - 1);
        }

        @Override
        public Baseline planFrom(PastSource source, Planning planning) throws IOException {
            Provenance found = source.changesOf(revision, keys, planning.reporting(keys));
            if (!planning.hasReported()) {
                planning.warn("revision " + revision + " has no selected change of " + keys.describe()
                        + ", or is already undone");
            }
            String user = found.author().user();
            String author = user != null
                    ? ", made by the user " + Visible.stored(user)
                    : found.author().leaseExpired() ? ", made by the expiry of a lease" : "";
            return found.baseline(revision - 1, "the state before revision " + revision + when(found) + author);
        }

        @Override
        public String title(Baseline baseline) {
            return "undo revision " + revision;
        }
    }

    /** Begins the summary of the plan. */
    default String title(Baseline baseline) {
        return "back to revision " + baseline.revision();
    }

    @Override
    default KeyRange range() {
        return KeyRange.of(keys().start(), keys().end());
    }

    @Override
    default OperationFailure notInHistory(ClusterKeys cluster, String reason) {
        PointInTime point = Objects.requireNonNull(point(), "only a backup supplies a point");
        String problem;
        try {
            problem = "revision " + cluster.revisionAt(point) + " is compacted";
        } catch (NoHistoryException _) {
            if (cluster.oldestRevision(keys().start()) == 1) {
                return new OperationFailure(
                        Kind.FAILED, reason + ". Choose a later time, or a revision; revision 1 is the empty store");
            }
            problem = point.text() + " is before the history";
        }
        return new OperationFailure(
                Kind.FAILED,
                problem + ": the cluster reaches back to " + cluster.reach(keys().start())
                        + ". Add --archive LOCATION to read it from the archive that 'paxoskv archive run' writes, or "
                        + BackupHistory.OLDER_SNAPSHOT + ", or choose a later point."
                        + " To keep more history from now on, raise compaction.retention and"
                        + " compaction.max-revisions on all members");
    }

    @Override
    default String withoutPoint() {
        return "give the keys without a point or --undo, to use the snapshot's own point;"
                + " --only-deleted then selects only the missing keys";
    }

    private static Baseline baseline(@Nullable PointInTime point, Provenance found) {
        long revision = found.revision();
        return found.baseline(
                revision,
                point instanceof PointInTime.Time ? point.describe(revision) : "revision " + revision + when(found));
    }

    private static String when(Provenance found) {
        return found.written().isEmpty() ? ", whose time is unknown" : found.written();
    }

    private static String advice(Selection keys) {
        return "; check the spelling and the point" + (keys.oneKey() ? ", or use --prefix" : "");
    }
}
