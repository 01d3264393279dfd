package dev.paxoskv.node.cli.revert;

import dev.paxoskv.node.archive.ChangeLog;
import dev.paxoskv.node.archive.Gap;
import dev.paxoskv.node.revert.Difference;
import dev.paxoskv.node.statemachine.Author;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The keys that one revision has changed, from the log of an archive. It reads on to the end, because a key that was written
 * and deleted again looks untouched. It keeps no more keys than the store had.
 */
final class ArchivedRevision implements ChangeLog.Reader {
    private enum Fate {
        WRITTEN,
        DELETED,
        CHANGED_LATER
    }

    private final long revision;
    private final Consumer<String> warnings;
    private final Map<byte[], Fate> keys = new TreeMap<>(Keys::compare);
    private long millis;
    private Author author = Author.UNKNOWN;
    private long knownUpTo;
    private boolean deleted;

    ArchivedRevision(long revision, Consumer<String> warnings) {
        this.revision = revision;
        this.warnings = warnings;
    }

    @Override
    public boolean changed(ChangeLog.Change change) {
        if (change.version().modRevision() == revision) {
            keys.put(change.key(), change.version().isTombstone() ? Fate.DELETED : Fate.WRITTEN);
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
        warnings.accept(
                "the archive has a gap " + gap.text() + "; a key that was written and deleted again there is restored");
    }

    @Override
    public void reached(long reached) {
        knownUpTo = reached;
    }

    /** The last revision that the archive has shown. */
    long knownUpTo() {
        return knownUpTo;
    }

    boolean hasDeleted() {
        return deleted;
    }

    void changedLater(byte[] key) {
        keys.replace(key, Fate.CHANGED_LATER);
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
            Fate fate = keys.get(each.key());
            if (fate != null) {
                KeyValue now = each.after();
                boolean untouched =
                        now == null ? fate == Fate.DELETED : fate == Fate.WRITTEN && now.modRevision() == revision;
                receiver.accept(new Difference(each.before(), now, !untouched));
            }
        };
    }
}
