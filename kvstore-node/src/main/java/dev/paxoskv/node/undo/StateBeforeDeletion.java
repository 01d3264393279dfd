package dev.paxoskv.node.undo;

import dev.paxoskv.node.archive.Archive;
import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.archive.ChangeLog;
import dev.paxoskv.node.archive.DamagedFileException;
import dev.paxoskv.node.archive.Gap;
import dev.paxoskv.node.archive.Part;
import dev.paxoskv.node.archive.PastKeys;
import dev.paxoskv.node.archive.UnreachablePointException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.kubernetes.undo.Deletions;
import dev.paxoskv.node.kubernetes.undo.State;
import dev.paxoskv.node.kubernetes.undo.Target;
import dev.paxoskv.node.restclient.OperationFailure;
import dev.paxoskv.node.restclient.OperationFailure.Kind;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.ClusterKeys.NoHistoryException;
import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state before the deletion of a namespace or CRD in the cluster, an archive or a snapshot, and uses it once.
 *
 * @param <T> the result of that use
 */
public final class StateBeforeDeletion<T> {
    private static final String BEFORE = ", the last one before the deletion began";

    /** The work with the state. It is repeated with a backup if the cluster compacts the state meanwhile. */
    public interface Use<T> {
        /** Works with a state, which {@code point} describes for people. */
        T of(State then, long revision, String point);
    }

    private final Consumer<String> progress;
    private final ClusterKeys client;
    private final BackupSource backups;
    private final Target target;
    private final Use<T> use;
    private final Clock clock = Clock.systemUTC();

    /** The create revision of the target as it is now; 0 if it is missing. */
    private long present;

    private @Nullable T result;
    private boolean isComplete = true;

    public StateBeforeDeletion(
            Consumer<String> progress, ClusterKeys client, BackupSource backups, Target target, Use<T> use) {
        this.progress = progress;
        this.client = client;
        this.backups = backups;
        this.target = target;
        this.use = use;
    }

    /**
     * Finds the old state, and returns the result of its use.
     *
     * @param to null for the last revision before the deletion, or the point of a snapshot
     */
    public T use(@Nullable PointInTime to) {
        KeyValue now = client.read(target.key());
        if (now != null && target.isTerminating(now.value())) {
            throw target.stillTerminating();
        }
        present = now == null ? 0 : now.createRevision();
        if (backups.isGiven()) {
            backups.opener().open(client, KeyRange.ofPrefix(target.prefix()), backup -> useEither(backup, to));
        } else {
            var _ = useCluster(to);
        }
        if (result == null) {
            throw notFound(to);
        }
        return result;
    }

    /** Whether the state is the one that was asked for. It is an older one if the archive does not show the deletion. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Chooses the source as {@link SourceChoice} does for other keys. */
    private void useEither(Backup backup, @Nullable PointInTime to) throws IOException {
        boolean clusterFirst = backup instanceof Archive && !(to instanceof PointInTime.Time);
        if (clusterFirst && useCluster(to)) {
            return;
        }
        progress.accept(backup.end());
        if (to == null && backup instanceof Archive archive) {
            search(archive);
            return;
        }
        try (PastKeys keys = backup.keysAt(to == null ? Backup.END : to, clock, backups.workDirectory())) {
            result = use.of(stateOf(keys), keys.revision(), describe(to, keys.revision(), keys.written()));
        } catch (UnreachablePointException missing) {
            if (clusterFirst || !useCluster(to)) {
                throw missing;
            }
            progress.accept("used the cluster's history, because " + missing.getMessage());
        }
    }

    /** Returns false if the history does not have the state. */
    private boolean useCluster(@Nullable PointInTime to) {
        if (backups.isOfOtherCluster()) {
            return false;
        }
        try {
            OptionalLong found = to == null ? lastGoodInHistory() : OptionalLong.of(client.revisionAt(to));
            if (found.isPresent()) {
                long revision = found.getAsLong();
                String point = describe(to, revision, client.timeOf(revision)) + (to == null ? BEFORE : "");
                result = use.of(client.state(revision), revision, point);
            }
            return found.isPresent();
        } catch (NoHistoryException missing) {
            if (!backups.isGiven() && !missing.problem().code().equals("compacted")) {
                throw OperationFailure.of(missing.problem().asException(false));
            }
            return false;
        }
    }

    private OptionalLong lastGoodInHistory() {
        Deletions deletions = new Deletions(target);
        client.versionsOf(
                target.key(),
                each -> deletions.changed(
                        each.modRevision(), each.deleted() ? null : each.value().toByteArray()));
        return deletions.lastGoodRevision();
    }

    /** Goes back from snapshot to snapshot, so that a recent deletion does not need a replay of the whole archive. */
    private void search(Archive archive) throws IOException {
        progress.accept("searching the archive of cluster " + archive.cluster() + " for the deletion");
        List<Long> starts = archive.catalog().windows().stream()
                .flatMap(window -> window.snapshots().stream())
                .map(Part.Snapshot::revision)
                .distinct()
                .toList();
        Optional<PointInTime> end = Optional.empty();
        for (int i = starts.size() - 1; i >= 0 && result == null; i--) {
            Optional<PointInTime> start = Optional.of(new PointInTime.Revision(starts.get(i)));
            if (present == 0 || starts.get(i) < present || backups.isOfOtherCluster()) {
                search(archive, start, end);
            }
            end = start;
        }
    }

    private void search(Archive archive, Optional<PointInTime> start, Optional<PointInTime> end) throws IOException {
        ChangesOfTarget log = new ChangesOfTarget();
        try {
            archive.changes(target.key(), start, end, clock, backups.workDirectory(), log);
        } catch (DamagedFileException damage) {
            progress.accept("warning: " + damage.getMessage() + "; the archive shows no changes from there on");
            log.isCut = true;
        }
        if ((log.isCut || end.isEmpty()) && log.reached > 0 && !log.deletions.endsDeleted()) {
            useIfAlive(archive, log.reached, ". The archive does not show the deletion, so later changes are unknown");
            isComplete = result == null;
        }
        OptionalLong lastGood = log.deletions.lastGoodRevision();
        if (result == null && lastGood.isPresent()) {
            useIfAlive(archive, lastGood.getAsLong(), BEFORE);
        }
    }

    /** The changes of the target's key, up to the first gap. */
    private final class ChangesOfTarget implements ChangeLog.Reader {
        private final Deletions deletions = new Deletions(target);
        private long reached;
        private boolean isCut;

        @Override
        public boolean changed(ChangeLog.Change change) {
            if (!isCut && Arrays.equals(change.key(), target.key())) {
                deletions.changed(
                        change.version().modRevision(),
                        change.version().isTombstone() ? null : change.version().value());
            }
            return !isCut;
        }

        @Override
        public void reached(long revision) {
            reached = isCut ? reached : revision;
        }

        @Override
        public void skipped(Gap gap) {
            isCut = true;
        }
    }

    /** Uses a state if it has the target from before a deletion. */
    private void useIfAlive(Archive archive, long revision, String remark) throws IOException {
        try (PastKeys keys = archive.keysAt(new PointInTime.Revision(revision), clock, backups.workDirectory())) {
            State then = stateOf(keys);
            KeyValue old = then.get(target.key());
            if (old != null && !target.isTerminating(old.value()) && old.createRevision() != present) {
                result = use.of(then, revision, describe(null, revision, keys.written()) + remark);
            }
        }
    }

    private static State stateOf(PastKeys keys) {
        return (from, to, withValues) -> keys.in(KeyRange.of(from, to), withValues);
    }

    private static String describe(@Nullable PointInTime to, long revision, OptionalLong written) {
        if (to instanceof PointInTime.Time) {
            return to.describe(revision);
        }
        return "revision " + revision
                + (written.isPresent() ? ", written at " + Times.withAge(written.getAsLong()) : "");
    }

    private OperationFailure notFound(@Nullable PointInTime to) {
        String problem = "found no state " + (to != null ? "for --to " + to.text() : "before a deletion of " + target);
        String reach = backups.isGiven()
                ? " in the archive. Give an older archive, or --snapshot FILE"
                : " in the history, which begins at revision " + client.oldestRevision(Selection.below(target.key()))
                        + ". For an older one, add --archive LOCATION or --snapshot FILE";
        return present == 0
                ? new OperationFailure(Kind.FAILED, problem + reach + ". Also check the name and --etcd-prefix")
                : new OperationFailure(Kind.CONFLICT, target + " exists, and nothing was changed: " + problem + reach);
    }
}
