package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.OldValue;
import dev.paxoskv.node.undo.Origin;
import dev.paxoskv.node.undo.Selection;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The keys that the selected revisions or the selected author have changed, according to a backup, each with its value before
 * the newest run of such changes. It reads on to the end if it must, because a key that was written and deleted again looks
 * untouched. Only the names of these keys are in memory.
 */
final class ArchivedChanges implements ChangeLog.Reader {
    /**
     * The last change of a key.
     *
     * @param valueHash tells the write from one of another cluster with the same key and revision
     * @param existed whether the key existed before its run
     */
    private record Last(Origin origin, boolean isSelected, boolean isDeletion, int valueHash, boolean existed) {}

    private final Selection selection;
    private final long older;
    private final ValueFile values;
    private final Consumer<String> warnings;
    private final Map<byte[], Last> keys = new TreeMap<>(Keys::compare);
    private Origin first = Origin.UNKNOWN;
    private long knownUpTo;
    private boolean deleted;
    private boolean hasBegun;
    private boolean hasGap;

    /** @param older the changes after this revision count */
    ArchivedChanges(Selection selection, long older, ValueFile values, Consumer<String> warnings) {
        this.selection = selection;
        this.older = older;
        this.values = values;
        this.warnings = warnings;
    }

    static Origin originOf(ChangeLog.Change change) {
        return new Origin(change.version().modRevision(), change.millis(), change.author());
    }

    @Override
    public void replacing(ChangeLog.Change change, Supplier<Optional<Version>> previous) {
        Origin origin = originOf(change);
        boolean isSelected =
                selection.undoes(origin) && (!selection.oneKey() || Arrays.equals(change.key(), selection.prefix()));
        Last last = keys.get(change.key());
        if (last == null && !isSelected) {
            return;
        }
        boolean existed = last != null && last.existed;
        if (isSelected && (last == null || !last.isSelected)) {
            Optional<Version> before = previous.get();
            before.ifPresent(version -> values.add(KeyValue.of(change.key(), version)));
            existed = before.isPresent();
        }
        Version version = change.version();
        keys.put(change.key(), new Last(origin, isSelected, version.isTombstone(), hash(version.value()), existed));
        deleted |= isSelected && version.isTombstone();
        first = origin.revision() == older + 1 ? origin : first;
    }

    @Override
    public boolean changed(ChangeLog.Change change) {
        reached(change.version().modRevision() - 1);
        if (change.version().modRevision() <= selection.lastUndone() || deleted) {
            return true;
        }
        reached(change.version().modRevision());
        return false;
    }

    @Override
    public void skipped(Gap gap) {
        if (knownUpTo < selection.lastUndone()) {
            hasGap = true;
        } else if (deleted) {
            warnings.accept("the archive has a gap " + gap.text()
                    + "; a key that was written and deleted again there is restored");
        }
    }

    @Override
    public void reached(long revision) {
        hasBegun |= revision <= older;
        knownUpTo = Math.max(knownUpTo, revision);
    }

    /** Whether the backup has all selected revisions, or without a last one all up to its end. */
    boolean isCovered() {
        return hasBegun && !hasGap && (selection.lastUndone() == Selection.ALL || knownUpTo >= selection.lastUndone());
    }

    /** The last revision that the backup has shown. */
    long knownUpTo() {
        return knownUpTo;
    }

    boolean hasDeleted() {
        return deleted;
    }

    void changedLater(byte[] key) {
        keys.computeIfPresent(key, (_, last) -> new Last(Origin.UNKNOWN, false, true, 0, last.existed));
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** The first revision after the older state, if it has changed one of the keys. */
    Origin first() {
        return first;
    }

    /** Passes on how its keys differ from the current ones, which are in their order. */
    void compare(Iterator<KeyValue> current, Consumer<Difference> receiver) {
        KeyValue next = null;
        for (Map.Entry<byte[], Last> each : keys.entrySet()) {
            while ((next == null || Keys.compare(next.key(), each.getKey()) < 0) && current.hasNext()) {
                next = current.next();
            }
            KeyValue now = next != null && Arrays.equals(next.key(), each.getKey()) ? next : null;
            Last last = each.getValue();
            boolean isLast = now == null
                    ? last.isDeletion
                    : !last.isDeletion
                            && now.modRevision() == last.origin.revision()
                            && hash(now.value()) == last.valueHash;
            Difference difference = Difference.of(
                    last.existed ? new OldValue(values.entryOf(each.getKey()), false) : null,
                    now == null ? null : new OldValue(now, false),
                    !(isLast && last.isSelected),
                    isLast ? last.origin : Origin.UNKNOWN);
            if (difference != null) {
                receiver.accept(difference);
            }
        }
    }

    private static int hash(byte[] value) {
        CRC32C hash = new CRC32C();
        hash.update(value);
        return (int) hash.getValue();
    }
}
