package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.RevisionRange;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.tools.backup.archive.ArchiveException;
import dev.paxoskv.node.tools.backup.archive.Backup;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.DamagedFileException;
import dev.paxoskv.node.tools.backup.archive.PastKeys;
import dev.paxoskv.node.tools.backup.archive.UnreachablePointException;
import dev.paxoskv.node.tools.rest.OperationFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import dev.paxoskv.node.tools.undo.ClusterKeys.NoHistoryException;
import dev.paxoskv.node.tools.undo.PastSource.Provenance;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A backup as a source of old values. If it is of this cluster, the history of the cluster continues it. */
abstract sealed class BackupHistory implements PastSource permits ArchiveHistory, SnapshotHistory {
    static final String OTHER_BACKUP =
            "give --archive an archive that covers the point, or a snapshot from shortly after it";
    static final String OLDER_SNAPSHOT = "give --snapshot FILE without a point, to go back to that snapshot";

    final Planning planning;
    final boolean isOwn;
    private final Backup backup;
    private final String remark;
    private boolean isComplete = true;

    /** @param remark follows the description of a state */
    BackupHistory(Backup backup, boolean isOwn, Planning planning, String remark) {
        this.backup = backup;
        this.isOwn = isOwn;
        this.planning = planning;
        this.remark = remark;
    }

    /** Lists what can reach a point that this backup lacks, or come close to it. */
    abstract List<String> otherWays(Goal<?> goal);

    @Override
    public void announce() {
        planning.progress.accept("reading the " + backup.kind() + " of " + backup.origin());
    }

    @Override
    public PastState at(@Nullable PointInTime point) throws IOException {
        return state(point, true, remark);
    }

    PastState state(@Nullable PointInTime point, boolean isExact, String note) throws IOException {
        PastKeys keys = backup.keysAt(point, Clock.systemUTC(), planning.workDirectory);
        return new PastState(
                new Provenance(keys.revision(), keys.written().orElse(0), Author.UNKNOWN, isExact, note),
                (from, to, withValues) -> keys.in(KeyRange.of(from, to), withValues),
                List.of(),
                keys::close);
    }

    @Override
    public Provenance compare(KeyGoal goal, Consumer<Difference> receiver) throws IOException {
        Selection keys = goal.keys();
        Consumer<Difference> withOrigins = withOrigins(goal, receiver);
        if (keys.isPartial()) {
            return selectedChanges(goal, withOrigins);
        }
        return keys.onlyDeleted()
                ? deletedSince(goal.point(), keys, withOrigins)
                : compare(goal.point(), keys, withOrigins);
    }

    /** Adds to each line that shows it the last change of its key: from the cluster, or else from another pass over the backup. */
    private Consumer<Difference> withOrigins(KeyGoal goal, Consumer<Difference> receiver) throws IOException {
        ArchivedOrigins archived = new ArchivedOrigins();
        PointInTime point = goal.point();
        if (point != null
                && isOwn
                && !goal.keys().isPartial()
                && planning.wantsOrigin.getAsBoolean()
                && !planning.cluster.reaches(point)) {
            try {
                backup.changes(
                        goal.keys().prefix(),
                        Optional.of(point),
                        Optional.empty(),
                        Clock.systemUTC(),
                        planning.workDirectory,
                        archived);
            } catch (ArchiveException _) {
                // the comparison reports what the plan cannot do without
            }
        }
        return each -> {
            if (each.origin().revision() != 0 || !goal.keys().admits(each) || !planning.wantsOrigin.getAsBoolean()) {
                receiver.accept(each);
                return;
            }
            Origin known = planning.cluster.lastChange(each);
            Origin older =
                    known.author().equals(Author.UNKNOWN) || known.author().isHidden()
                            ? archived.of(each)
                            : Origin.UNKNOWN;
            receiver.accept(each.madeBy(older.revision() > 0 && older.revision() >= known.revision() ? older : known));
        };
    }

    /** Follows the keys from the point through the changes in the backup, and then through the history of the cluster. */
    private Provenance deletedSince(@Nullable PointInTime point, Selection keys, Consumer<Difference> receiver)
            throws IOException {
        try (ValueFile values = new ValueFile(planning.workDirectory)) {
            Provenance start = compare(point, keys, each -> {
                if (each.after() == null) {
                    values.add(Objects.requireNonNull(each.before()));
                }
            });
            LastValues last = new LastValues(keys, values, this::doubt);
            try {
                readChanges(start.revision(), keys, last);
            } catch (DamagedFileException damage) {
                planning.warn(damage.getMessage() + "; the archive shows no writes from there on");
                isComplete &= isOwn; // the cluster continues its own archive
            }
            Long now =
                    isOwn ? continueInCluster(Math.max(start.revision(), last.knownUpTo()), keys, values::add) : null;
            Difference.between(values.keys(), planning.cluster.keys(keys, now), receiver);
            return new Provenance(start.revision(), start.written(), Author.UNKNOWN, isComplete, remark);
        }
    }

    /** Damage after the revision hides only later changes, like a gap. */
    private Provenance selectedChanges(KeyGoal goal, Consumer<Difference> receiver) throws IOException {
        Selection keys = goal.keys();
        RevisionRange revisions = goal.revisions();
        Provenance start = revisions == null ? provenanceOf(goal.point()) : null;
        long older = start != null
                ? start.revision()
                : Objects.requireNonNull(revisions).first() - 1;
        String wanted = revisions == null ? "the revisions after " + older : revisions.describe();
        try (ValueFile values = new ValueFile(planning.workDirectory)) {
            ArchivedChanges changes = new ArchivedChanges(keys, older, values, this::doubt);
            try {
                readChanges(older, keys, changes);
            } catch (DamagedFileException damage) {
                if (revisions == null || !changes.isCovered()) {
                    throw damage;
                }
                planning.warn(
                        damage.getMessage() + "; a key that was written and deleted again from there on is restored");
                isComplete &= isOwn || !changes.hasDeleted();
            }
            if (!changes.isCovered()) {
                throw new UnreachablePointException("the " + backup.kind() + " does not have the changes of " + wanted
                        + " (it begins at " + backup.start() + "); " + backup.end());
            }
            if (revisions == null && isOwn) {
                requireNoneAfter(changes.knownUpTo(), keys);
            }
            if (revisions != null && changes.isEmpty()) {
                throw new ArchiveException("the " + backup.kind() + " has no change of " + keys.describe() + " at "
                        + wanted + "; 'paxoskv archive log' lists the changes");
            }
            if (isOwn && changes.hasDeleted()) {
                var _ = continueInCluster(changes.knownUpTo(), keys, last -> changes.changedLater(last.key()));
            }
            changes.compare(planning.cluster.keys(keys, null), receiver);
            return start != null
                    ? new Provenance(older, start.written(), Author.UNKNOWN, isComplete, remark)
                    : new Provenance(
                            older + 1, changes.first().millis(), changes.first().author(), isComplete, remark);
        }
    }

    private Provenance provenanceOf(@Nullable PointInTime point) throws IOException {
        try (PastState then = at(point)) {
            return then.provenance();
        }
    }

    /** The changes of an author after the end of the backup would be missing from the plan. */
    private void requireNoneAfter(long end, Selection keys) {
        String later = "the " + backup.kind() + " ends at revision " + end + ", and ";
        try {
            var _ = planning.cluster.compare(keys, Long.toString(end), null, _ -> {
                throw new UnreachablePointException(
                        later + "that user has made later changes; undo them first, with --since " + end);
            });
        } catch (NoHistoryException _) {
            throw new UnreachablePointException(
                    later + "the cluster lacks some later changes; name the revisions with --undo FIRST..LAST");
        }
    }

    private Provenance compare(@Nullable PointInTime point, Selection keys, Consumer<Difference> receiver)
            throws IOException {
        try (PastState then = at(point)) {
            Difference.between(
                    then.keys().range(keys.start(), keys.end(), true), planning.cluster.keys(keys, null), receiver);
            return then.provenance();
        }
    }

    private void readChanges(long after, Selection keys, ChangeLog.Reader reader) throws IOException {
        Optional<PointInTime> from = Optional.of(new PointInTime.Revision(after));
        backup.changes(keys.prefix(), from, Optional.empty(), Clock.systemUTC(), planning.workDirectory, reader);
    }

    /** Reports the deletions after the end of the backup. Returns the revision up to which it has read them, or null. */
    private @Nullable Long continueInCluster(long end, Selection keys, Consumer<KeyValue> deleted) {
        String risk = "; a key that was written and deleted there gets an older value, or stays missing";
        long oldest = planning.cluster.oldestRevision(keys.start());
        if (end < oldest) {
            doubt("neither the " + backup.kind() + " nor the cluster has the changes of revisions " + (end + 1) + " to "
                    + oldest + risk);
        }
        try {
            Selection deletions = new Selection(keys.prefix(), keys.oneKey(), true, Selection.ALL, null);
            return planning.cluster
                    .compare(deletions, Long.toString(Math.max(end, oldest)), null, each -> {
                        if (each.isErased()) {
                            doubt("the last value of " + Visible.stored(each.key())
                                    + " is erased, so it gets an older one, or stays missing");
                        } else {
                            deleted.accept(Objects.requireNonNull(each.before()));
                        }
                    })
                    .revision();
        } catch (NoHistoryException _) { // a retry could lose the same race forever
            doubt("the cluster has just lost changes after revision " + end + ", where the " + backup.kind() + " ends"
                    + risk);
            return null;
        }
    }

    private void doubt(String text) {
        isComplete = false;
        planning.warn(text);
    }

    void reportReplaced(ArchiveException miss) {
        planning.progress.accept(
                "used the cluster's history instead of the " + backup.kind() + ", because " + miss.getMessage());
    }

    /** Adds to the error for a missing point what the user can do. */
    RuntimeException explained(ArchiveException miss, Goal<?> goal) {
        if (!(miss instanceof UnreachablePointException)) {
            return miss;
        }
        String ways = String.join("\n  ", otherWays(goal));
        String inCluster = isOwn
                ? "\n  choose a point in the cluster, which reaches back to "
                        + planning.cluster.reach(goal.range().from())
                : "";
        return new OperationFailure(Kind.FAILED, miss.getMessage() + "\nInstead, you can:\n  " + ways + inCluster);
    }
}
