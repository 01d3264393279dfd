package dev.paxoskv.node.server.watch;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The watchers by key range. The time to find those of a key does not depend on the number of other watchers. Not
 * thread-safe.
 */
final class WatcherIndex {
    private final Set<Watcher> all = new LinkedHashSet<>();
    private final Map<Key, Set<Watcher>> ofKeys = new HashMap<>();
    private final RangeTree ofRanges = new RangeTree();

    private record Key(byte[] bytes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    Collection<Watcher> all() {
        return all;
    }

    void add(Watcher watcher) {
        if (!all.add(watcher)) {
            return;
        }
        WatchRequest request = watcher.request();
        if (request.isSingleKey()) {
            ofKeys.computeIfAbsent(new Key(request.from()), _ -> new LinkedHashSet<>())
                    .add(watcher);
        } else {
            ofRanges.add(request.from(), request.to(), watcher);
        }
    }

    void remove(Watcher watcher) {
        if (!all.remove(watcher)) {
            return;
        }
        WatchRequest request = watcher.request();
        if (request.isSingleKey()) {
            ofKeys.computeIfPresent(new Key(request.from()), (_, watchers) -> {
                watchers.remove(watcher);
                return watchers.isEmpty() ? null : watchers;
            });
        } else {
            ofRanges.remove(request.from(), request.to(), watcher);
        }
    }

    /** Removes all watchers and returns them. */
    Collection<Watcher> removeAll() {
        Collection<Watcher> removed = new LinkedHashSet<>(all);
        all.clear();
        ofKeys.clear();
        ofRanges.clear();
        return removed;
    }

    /** Passes on the watchers of a key. */
    void forEach(byte[] key, Consumer<Watcher> action) {
        if (!ofKeys.isEmpty()) {
            ofKeys.getOrDefault(new Key(key), Set.of()).forEach(action);
        }
        ofRanges.forEach(key, action);
    }
}
