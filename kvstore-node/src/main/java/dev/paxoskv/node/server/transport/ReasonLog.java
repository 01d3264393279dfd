package dev.paxoskv.node.server.transport;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the last reason per caller, so that the log has a line for each change and not for each attempt. Limited: the
 * oldest entry is dropped. Not thread-safe.
 */
final class ReasonLog<K> {
    private final Map<K, String> last;

    ReasonLog(int capacity) {
        last = new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, String> eldest) {
                return size() > capacity;
            }
        };
    }

    /** Returns whether the reason differs from the last one. */
    boolean hasChanged(K about, String reason) {
        return !reason.equals(last.put(about, reason));
    }

    void forget(K about) {
        last.remove(about);
    }
}
