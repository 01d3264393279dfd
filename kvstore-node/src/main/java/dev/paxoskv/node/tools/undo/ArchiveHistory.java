package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.DamagedFileException;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.tools.backup.archive.Part;
import dev.paxoskv.node.tools.undo.kubernetes.Deletions;
import dev.paxoskv.node.tools.undo.kubernetes.NamespaceOrCrd;
import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** An archive as a source of old values. */
final class ArchiveHistory extends BackupHistory {
    private final Archive archive;

    ArchiveHistory(Archive archive, boolean isOwn, Planning planning) {
        super(archive, isOwn, planning, "");
        this.archive = archive;
    }

    /** A replay takes long. But the archive knows a time to the millisecond, and the cluster only to the second. */
    @Override
    public boolean isLastResortFor(@Nullable PointInTime point) {
        return !(point instanceof PointInTime.Time);
    }

    @Override
    public void announce() {
        planning.progress.accept(archive.end());
        super.announce();
    }

    @Override
    List<String> otherWays(Goal<?> goal) {
        return List.of(
                "choose a point that 'paxoskv archive status' lists as restorable", OTHER_BACKUP, OLDER_SNAPSHOT);
    }

    /** Goes back from snapshot to snapshot, so that a recent deletion does not need a replay of the whole archive. */
    @Override
    public PastState beforeDeletion(BringBack goal) throws IOException {
        planning.progress.accept("searching the archive of cluster " + archive.cluster() + " for the deletion");
        List<Long> starts = archive.catalog().windows().stream()
                .flatMap(window -> window.snapshots().stream())
                .map(Part.Snapshot::revision)
                .distinct()
                .toList();
        Long present = goal.presentSince();
        Optional<PointInTime> end = Optional.empty();
        for (long revision : starts.reversed()) {
            Optional<PointInTime> start = Optional.of(new PointInTime.Revision(revision));
            PastState found = present == null || revision < present || !isOwn ? search(goal, start, end) : null;
            if (found != null) {
                return found;
            }
            end = start;
        }
        throw goal.notFound("the archive. Give an older archive, or --snapshot FILE"); // it is the last resort
    }

    private @Nullable PastState search(BringBack goal, Optional<PointInTime> start, Optional<PointInTime> end)
            throws IOException {
        ChangesOfTarget log = new ChangesOfTarget(goal.target());
        try {
            archive.changes(goal.target().key(), start, end, Clock.systemUTC(), planning.workDirectory, log);
        } catch (DamagedFileException damage) {
            planning.warn(damage.getMessage() + "; the archive shows no changes from there on");
            log.isCut = true;
        }
        PastState found = null;
        if ((log.isCut || end.isEmpty()) && log.reached != null && !log.deletions.endsDeleted()) {
            String unknown = ". The archive does not show the deletion, so later changes are unknown";
            found = ifAlive(goal, state(new PointInTime.Revision(log.reached), false, unknown));
        }
        OptionalLong lastGood = log.deletions.lastGoodRevision();
        return found != null || lastGood.isEmpty()
                ? found
                : ifAlive(goal, state(new PointInTime.Revision(lastGood.getAsLong()), true, BringBack.BEFORE_DELETION));
    }

    /** Returns a state if it has the target from before a deletion, and closes it otherwise. */
    private static @Nullable PastState ifAlive(BringBack goal, PastState state) {
        KeyValue old = state.keys().get(goal.target().key());
        if (old != null
                && !goal.target().isTerminating(old.value())
                && !Objects.equals(old.createRevision(), goal.presentSince())) {
            return state;
        }
        state.close();
        return null;
    }

    /** The changes of the target's key, up to the first gap. */
    private static final class ChangesOfTarget implements ChangeLog.Reader {
        private final byte[] key;
        private final Deletions deletions;
        private @Nullable Long reached;
        private boolean isCut;

        ChangesOfTarget(NamespaceOrCrd target) {
            key = target.key();
            deletions = new Deletions(target);
        }

        @Override
        public boolean changed(ChangeLog.Change change) {
            if (!isCut && Arrays.equals(change.key(), key)) {
                deletions.changed(
                        change.version().modRevision(),
                        change.version().isTombstone() ? null : change.version().value());
            }
            return !isCut;
        }

        @Override
        public void reached(long revision) {
            if (!isCut) {
                reached = revision;
            }
        }

        @Override
        public void skipped(Gap gap) {
            isCut = true;
        }
    }
}
