package dev.paxoskv.node.tools.undo.kubernetes;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The keys of a store, now or at an older point. */
public interface KeyReader {
    /** Returns the keys in {@code [from, to)} in their order, with empty values unless those are wanted. */
    Iterator<KeyValue> range(byte[] from, byte[] to, boolean withValues);

    default @Nullable KeyValue get(byte[] key) {
        Iterator<KeyValue> found = range(key, Keys.successor(key), true);
        return found.hasNext() ? found.next() : null;
    }

    /** Whether a missing key is known to have been deleted after a revision. */
    default boolean isDeletedAfter(byte[] key, long revision) {
        return false;
    }
}
