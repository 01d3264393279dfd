package dev.paxoskv.node.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.archive.ArchiveException;
import dev.paxoskv.node.archive.Backup;
import dev.paxoskv.node.archive.ChangeLog;
import dev.paxoskv.node.archive.DamagedFileException;
import dev.paxoskv.node.archive.LoadedSnapshot;
import dev.paxoskv.node.archive.PastKeys;
import dev.paxoskv.node.archive.UnreachablePointException;
import dev.paxoskv.node.input.PointInTime;
import dev.paxoskv.node.input.Times;
import dev.paxoskv.node.input.Visible;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.revert.Selection;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.undo.ClusterKeys.NoHistoryException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares the selected keys at a point with the current ones, in key order. */
public final class Differences {
    private final Consumer<String> progress;
    private final ClusterKeys client;
    private final Selection selection;
    private final PointInTime point;
    private final Consumer<Difference> receiver;

    private long revision;
    private String description = "";
    private boolean begun;
    private boolean isComplete = true;

    /** Who made the revision to undo. */
    private Author author = Author.UNKNOWN;

    public Differences(
            Consumer<String> progress,
            ClusterKeys client,
            Selection selection,
            PointInTime point,
            Consumer<Difference> receiver) {
        this.progress = progress;
        this.client = client;
        this.selection = selection;
        this.point = point;
        this.receiver = receiver;
    }

    PointInTime point() {
        return point;
    }

    /** The revision of the point; 0 until it is known. */
    public long revision() {
        return revision;
    }

    /** Names the chosen state with its time and age. */
    public String description() {
        return description;
    }

    /** Whether all changes that the comparison depends on are known. Otherwise a key can be missing, or have an older value. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Whether the receiver has got a difference, so that no other source can start again. */
    boolean hasBegun() {
        return begun;
    }

    /** Reads the older state from the cluster, or throws a {@link NoHistoryException}. */
    void fromCluster() {
        isComplete = true; // a backup that lacked the point may have had gaps
        revision = client.revisionAt(point);
        OptionalLong written = client.timeOf(selection.oneRevision() ? revision + 1 : revision);
        if (selection.oneRevision()) {
            author = client.authorOf(revision + 1);
            client.changesOf(revision + 1, selection, this::pass);
        } else if (selection.followsDeletions()) {
            client.deletedSince(revision, selection, last -> pass(new Difference(last, null, false)));
        } else {
            compare(client.keys(selection, revision), this::pass);
        }
        finish(written);
    }

    boolean readsAllKeys() {
        return selection.prefix().length == 0;
    }

    boolean isHistoryComplete() {
        return client.oldestRevision(selection) == 1;
    }

    /** Says how far back the cluster can go. */
    String reach() {
        long oldest = client.oldestRevision(selection);
        OptionalLong written = client.timeOf(oldest);
        return "revision " + oldest + (written.isPresent() ? ", written at " + Times.withAge(written.getAsLong()) : "");
    }

    /** The keys that the comparison reads. */
    KeyRange range() {
        return KeyRange.of(selection.start(), selection.end());
    }

    /**
     * Reads the older state from an archive or a snapshot, or throws an {@link ArchiveException}.
     *
     * @param isOwn whether it is of this cluster, whose history then continues it
     */
    void fromArchive(Backup backup, boolean isOwn, Path work) throws IOException {
        progress.accept("reading the " + backup.kind() + " of " + backup.origin());
        if (selection.followsDeletions()) {
            deletionsFrom(backup, isOwn, work);
        } else {
            statesFrom(backup, isOwn, work);
        }
        if (backup instanceof LoadedSnapshot) {
            description += "\n" + backup.end();
        }
    }

    private void statesFrom(Backup backup, boolean isOwn, Path work) throws IOException {
        ArchivedRevision undone = null;
        if (selection.oneRevision() && point instanceof PointInTime.Revision(long before)) {
            undone = changesOf(before + 1, backup, isOwn, work);
            author = undone.author();
        }
        try (PastKeys state = backup.keysAt(point, Clock.systemUTC(), work)) {
            revision = state.revision();
            compare(state.in(range()), undone == null ? this::pass : undone.filter(this::pass));
            finish(undone == null ? state.written() : undone.millis());
        }
    }

    /** Follows the keys from the point through the changes in the backup, and then through the history of the cluster. */
    private void deletionsFrom(Backup backup, boolean isOwn, Path work) throws IOException {
        try (LastValues last = new LastValues(selection, work, this::doubt)) {
            OptionalLong written;
            try (PastKeys state = backup.keysAt(point, Clock.systemUTC(), work)) {
                revision = state.revision();
                written = state.written();
                Difference.between(state.in(range()), client.keys(selection, null), each -> {
                    if (each.after() == null) {
                        last.add(Objects.requireNonNull(each.before()));
                    }
                });
            }
            try {
                readChanges(backup, revision, work, last);
            } catch (DamagedFileException damage) {
                warn(damage.getMessage() + "; the archive shows no writes from there on");
                isComplete &= isOwn; // the cluster continues its own archive
            }
            Long now = isOwn ? continueInCluster(backup, Math.max(revision, last.knownUpTo()), last::add) : null;
            Difference.between(last.keys(), client.keys(selection, now), this::pass);
            finish(written);
        }
    }

    private void readChanges(Backup backup, long after, Path work, ChangeLog.Reader reader) throws IOException {
        Optional<PointInTime> from = Optional.of(new PointInTime.Revision(after));
        backup.changes(selection.prefix(), from, Optional.empty(), Clock.systemUTC(), work, reader);
    }

    /** Reports the deletions after the end of a backup. Returns the revision up to which it has read them, or null. */
    private @Nullable Long continueInCluster(Backup backup, long end, Consumer<KeyValue> deleted) {
        String risk = "; a key that was written and deleted there gets an older value, or stays missing";
        long oldest = client.oldestRevision(selection);
        if (end < oldest) {
            doubt("neither the " + backup.kind() + " nor the cluster has the changes of revisions " + (end + 1) + " to "
                    + oldest + risk);
        }
        try {
            return client.deletedSince(Math.max(end, oldest), selection, deleted);
        } catch (NoHistoryException _) { // a retry could lose the same race forever
            doubt("the cluster has just compacted changes after revision " + end + ", where the " + backup.kind()
                    + " ends" + risk);
            return null;
        }
    }

    /** Damage after the revision hides only later changes, like a gap. */
    private ArchivedRevision changesOf(long undone, Backup backup, boolean isOwn, Path work) throws IOException {
        ArchivedRevision changes = new ArchivedRevision(undone, this::doubt);
        try {
            readChanges(backup, undone - 1, work, changes);
        } catch (DamagedFileException damage) {
            if (changes.isEmpty()) {
                throw damage;
            }
            warn(damage.getMessage() + "; a key that was written and deleted again from there on is restored");
            isComplete &= isOwn || !changes.hasDeleted();
        }
        if (!changes.isCovered()) {
            throw new UnreachablePointException("the " + backup.kind() + " does not have the changes of revision "
                    + undone + " (it begins at " + backup.start() + "); " + backup.end());
        }
        if (changes.isEmpty()) {
            throw new ArchiveException("the " + backup.kind() + " has no change of " + selected() + " at revision "
                    + undone + "; 'paxoskv archive log' lists the changes");
        }
        if (isOwn && changes.hasDeleted()) {
            var _ = continueInCluster(backup, changes.knownUpTo(), last -> changes.changedLater(last.key()));
        }
        return changes;
    }

    private void compare(Iterator<KeyValue> older, Consumer<Difference> next) {
        Iterator<KeyValue> current = client.keys(selection, null);
        if (!older.hasNext() && !current.hasNext()) {
            warn("neither that state nor the current one has " + selected() + "; check the spelling and the point"
                    + (selection.oneKey() ? ", or use --prefix" : ""));
        }
        Difference.between(older, current, next);
    }

    private void pass(Difference difference) {
        if (selection.admits(difference)) {
            begun = true;
            receiver.accept(difference);
        }
    }

    private void finish(OptionalLong written) {
        String when =
                written.isPresent() ? "written at " + Times.withAge(written.getAsLong()) : "whose time is unknown";
        if (selection.oneRevision()) {
            description = "the state before revision " + (revision + 1) + ", " + when + authorText();
            if (!begun) {
                warn("revision " + (revision + 1) + " has no selected change of " + selected()
                        + ", or is already undone");
            }
        } else {
            description =
                    point instanceof PointInTime.Time ? point.describe(revision) : "revision " + revision + ", " + when;
            if (selection.followsDeletions() && !begun) {
                warn("there is no deletion of " + selected() + " to undo; check the spelling and the point"
                        + (selection.oneKey() ? ", or use --prefix" : ""));
            }
        }
    }

    private String authorText() {
        String user = author.user();
        return user != null
                ? ", made by the user " + Visible.stored(user)
                : author.leaseExpired() ? ", made by the expiry of a lease" : "";
    }

    private String selected() {
        String name = '"' + new String(selection.prefix(), UTF_8) + '"';
        return selection.oneKey()
                ? "the key " + name
                : selection.prefix().length == 0 ? "a key" : "a key with the prefix " + name;
    }

    private void doubt(String text) {
        isComplete = false;
        warn(text);
    }

    private void warn(String text) {
        progress.accept("warning: " + text);
    }
}
