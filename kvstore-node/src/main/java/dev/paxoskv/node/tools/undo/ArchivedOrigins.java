package dev.paxoskv.node.tools.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.undo.Difference;
import dev.paxoskv.node.undo.Origin;
import java.util.Map;
import java.util.TreeMap;

/** When and by whom each key was changed last, according to a backup. */
final class ArchivedOrigins implements ChangeLog.Reader {
    private record Last(Origin origin, boolean isDeletion) {}

    private final Map<byte[], Last> keys = new TreeMap<>(Keys::compare);

    @Override
    public boolean changed(ChangeLog.Change change) {
        keys.put(
                change.key(),
                new Last(ArchivedChanges.originOf(change), change.version().isTombstone()));
        return true;
    }

    @Override
    public void skipped(Gap gap) {
        keys.values().removeIf(Last::isDeletion); // a write is recognized by its revision
    }

    /** Returns the change that has made the newer state of a key, as far as it is known. */
    Origin of(Difference difference) {
        Last last = keys.get(difference.key());
        KeyValue now = difference.after();
        boolean isKnown = last != null && (now == null ? last.isDeletion : last.origin.revision() == now.modRevision());
        return last != null && isKnown ? last.origin : Origin.UNKNOWN;
    }
}
