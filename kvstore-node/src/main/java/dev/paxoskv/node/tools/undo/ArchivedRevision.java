package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.undo.Difference;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The keys that one revision has changed, according to a backup. It reads on to the end, because a key that was written
 * and deleted again looks untouched. It keeps no more keys than the store had.
 */
final class ArchivedRevision implements ChangeLog.Reader {
    private enum Fate {
        WRITTEN,
        DELETED,
        CHANGED_LATER
    }

    /** @param valueHash tells the write from one of another cluster with the same key and revision */
    private record Outcome(Fate fate, int valueHash) {}

    private final long revision;
    private final Consumer<String> warnings;
    private final Map<byte[], Outcome> keys = new TreeMap<>(Keys::compare);
    private long millis;
    private Author author = Author.UNKNOWN;
    private long knownUpTo;
    private boolean deleted;
    private boolean approaching;
    private boolean covered;

    ArchivedRevision(long revision, Consumer<String> warnings) {
        this.revision = revision;
        this.warnings = warnings;
    }

    @Override
    public boolean changed(ChangeLog.Change change) {
        covered |= approaching;
        if (change.version().modRevision() == revision) {
            Fate fate = change.version().isTombstone() ? Fate.DELETED : Fate.WRITTEN;
            keys.put(change.key(), new Outcome(fate, hash(change.version().value())));
            deleted |= change.version().isTombstone();
            millis = change.millis();
            author = change.author();
            return true;
        }
        changedLater(change.key());
        return deleted;
    }

    @Override
    public void skipped(Gap gap) {
        approaching = false;
        if (deleted) {
            warnings.accept("the archive has a gap " + gap.text()
                    + "; a key that was written and deleted again there is restored");
        }
    }

    @Override
    public void reached(long reached) {
        knownUpTo = reached;
        covered |= approaching && reached >= revision;
        approaching = reached < revision;
    }

    /** Whether the backup has the changes of the revision, even if none is of a selected key. */
    boolean isCovered() {
        return covered;
    }

    /** The last revision that the backup has shown. */
    long knownUpTo() {
        return knownUpTo;
    }

    boolean hasDeleted() {
        return deleted;
    }

    void changedLater(byte[] key) {
        keys.replace(key, new Outcome(Fate.CHANGED_LATER, 0));
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    Author author() {
        return author;
    }

    OptionalLong millis() {
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    /** Passes on the differences of its keys, between the state before the revision and the current one. */
    Consumer<Difference> filter(Consumer<Difference> receiver) {
        return each -> {
            Outcome outcome = keys.get(each.key());
            if (outcome != null) {
                KeyValue now = each.after();
                boolean untouched = now == null
                        ? outcome.fate() == Fate.DELETED
                        : now.modRevision() == revision && outcome.equals(new Outcome(Fate.WRITTEN, hash(now.value())));
                receiver.accept(new Difference(each.before(), now, !untouched));
            }
        };
    }

    private static int hash(byte[] value) {
        CRC32C hash = new CRC32C();
        hash.update(value);
        return (int) hash.getValue();
    }
}
