package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageListener;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The slots with damaged entries that are not repaired yet. Thread-safe.
 *
 * <p>There are at most as many as entries in the log, which is limited.
 */
final class DamagedSlots {
    private final ConcurrentSkipListSet<Long> slots = new ConcurrentSkipListSet<>();
    private final StorageListener listener;

    DamagedSlots(StorageListener listener) {
        this.listener = listener;
    }

    void add(long slot) {
        if (slots.add(slot)) {
            listener.damaged(slot);
        }
    }

    /** The slot has another entry now. */
    void repaired(long slot) {
        if (!slots.isEmpty()) {
            slots.remove(slot);
        }
    }

    void truncated(long upTo) {
        slots.headSet(upTo, true).clear();
    }

    boolean contains(long slot) {
        return slots.contains(slot);
    }

    OptionalLong lowest() {
        Iterator<Long> ascending = slots.iterator();
        return ascending.hasNext() ? OptionalLong.of(ascending.next()) : OptionalLong.empty();
    }
}
