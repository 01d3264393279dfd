package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.Goal.Baseline;
import dev.paxoskv.node.tools.undo.PastSource.Provenance;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A goal for plain keys. Its plan consists of the differences that it reports, in key order. */
public sealed interface KeyGoal extends Goal<Goal.Baseline> {
    Selection keys();

    /** The revisions to undo; null for all after the point. */
    default @Nullable RevisionRange revisions() {
        return null;
    }

    /** Undoes the selected changes after a point: all of them, the deletions, or those of an author. */
    record BackTo(Selection keys, @Nullable PointInTime point) implements KeyGoal {
        @Override
        public Baseline planFrom(PastSource source, Planning planning) throws IOException {
            Provenance found = source.compare(this, planning.reporting(keys));
            if (!planning.hasReported()) {
                warnOfNothing(planning);
            }
            long revision = found.revision();
            return found.baseline(
                    revision,
                    point instanceof PointInTime.Time
                            ? point.describe(revision)
                            : "revision " + revision + when(found));
        }

        private void warnOfNothing(Planning planning) {
            String advice = "; check the spelling and the point" + (keys.oneKey() ? ", or use --prefix" : "");
            if (keys.isPartial() || keys.onlyDeleted()) {
                planning.warn("there is no " + (keys.onlyDeleted() ? "deletion" : "change") + " of " + keys.describe()
                        + byAuthor(keys) + " to undo" + advice);
            } else if (!planning.cluster
                    .state()
                    .range(keys.start(), keys.end(), false)
                    .hasNext()) {
                planning.warn("neither that state nor the current one has " + keys.describe() + advice);
            }
        }

        @Override
        public String title(Baseline baseline) {
            return (keys.isPartial() ? "undo the changes" + byAuthor(keys) + " after" : "back to") + " revision "
                    + baseline.revision();
        }
    }

    /** Undoes the changes of some revisions, and keeps later ones. */
    record UndoRevisions(Selection keys, RevisionRange revisions) implements KeyGoal {
        @Override
        public PointInTime point() {
            return new PointInTime.Revision(revisions.first() - 1);
        }

        @Override
        public Baseline planFrom(PastSource source, Planning planning) throws IOException {
            Provenance found = source.compare(this, planning.reporting(keys));
            boolean isOne = revisions.first() == revisions.last();
            if (!planning.hasReported()) {
                planning.warn(revisions.describe() + (isOne ? " has" : " have") + " no selected change of "
                        + keys.describe() + byAuthor(keys) + (isOne ? ", or is" : ", or are") + " already undone");
            }
            String user = found.author().user();
            String author = user != null
                    ? ", made by the user " + Visible.stored(user)
                    : found.author().leaseExpired() ? ", made by the expiry of a lease" : "";
            return found.baseline(
                    revisions.first() - 1, "the state before revision " + revisions.first() + when(found) + author);
        }

        @Override
        public String title(Baseline baseline) {
            return "undo " + revisions.describe() + byAuthor(keys);
        }
    }

    /**
     * Makes keys equal to those of a file, which takes the place of the older state. It needs no source.
     *
     * @param wanted in the order of the keys
     * @param prunes whether other keys are deleted. One with a lease is always kept, because a running program owns it.
     */
    record Match(Selection keys, Iterable<KeyValue> wanted, boolean prunes) implements KeyGoal {
        @Override
        public @Nullable PointInTime point() {
            return null;
        }

        @Override
        public Baseline planFrom(PastSource source, Planning planning) {
            long revision = planning.cluster.compare(wanted.iterator(), keys, each -> {
                KeyValue now = each.after();
                boolean isKept = each.before() == null && now != null && (!prunes || now.lease() != 0);
                planning.report(isKept ? new Difference(null, now, true, false, Origin.UNKNOWN) : each);
            });
            return new Baseline(revision, "revision " + revision, true);
        }

        @Override
        public OperationFailure notInHistory(ClusterKeys cluster, String reason) {
            return new OperationFailure(
                    Kind.FAILED, "the cluster compacted its history during the comparison; run the command again");
        }

        @Override
        public String title(Baseline baseline) {
            return (keys.prefix().length == 0 ? "all keys" : Visible.stored(keys.prefix())) + " at "
                    + baseline.description();
        }
    }

    /** Begins the summary of the plan. */
    String title(Baseline baseline);

    @Override
    default KeyRange range() {
        return keys().range();
    }

    @Override
    default OperationFailure notInHistory(ClusterKeys cluster, String reason) {
        return new OperationFailure(
                Kind.FAILED,
                cluster.oldestRevision(keys().start()) == 1
                        ? reason + ". Choose a later time, or a revision; revision 1 is the empty store"
                        : reason
                                + ". Add --archive LOCATION to read the point from the archive that 'paxoskv archive run' writes, or "
                                + BackupHistory.OLDER_SNAPSHOT + ", or choose a later point");
    }

    @Override
    default String withoutPoint() {
        return "give the keys without a point or --undo, to use the snapshot's own point;"
                + " --only-deleted then selects only the missing keys";
    }

    private static String byAuthor(Selection keys) {
        String user = keys.author();
        return user == null ? "" : " by the user " + Visible.stored(user);
    }

    private static String when(Provenance found) {
        return found.written().isEmpty() ? ", whose time is unknown" : found.written();
    }
}
