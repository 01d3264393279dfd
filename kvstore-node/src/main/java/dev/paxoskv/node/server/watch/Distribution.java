package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads changes from a view, and passes them to the watchers that want them. Not thread-safe. */
final class Distribution {
    /** The number of changes to read before their events are passed on. */
    private static final int ENOUGH_CHANGES = 4096;

    private static final long ENOUGH_BYTES = 1 << 20;

    /** The same, counted for each watcher. It applies only after a few changes, because larger messages cost less. */
    private static final long ENOUGH_EVENT_BYTES = 8 << 20;

    private static final int FEW_CHANGES = 32;

    /** The size above which a watcher that accepts fragments gets a revision in parts. */
    private static final long LARGE_REVISION_BYTES = 4 << 20;

    /** The maximum size of a revision for all other watchers together. */
    private static final long MOST_REVISION_BYTES = MemoryPlan.ofProcess().scaled(64 << 20);

    private final WatcherIndex watchers;
    private final Set<Watcher> concerned = new LinkedHashSet<>();

    /** The watchers that must get the revision in parts, and the revision. */
    private final Map<Watcher, Long> large = new LinkedHashMap<>();

    /** The other watchers that have a large part of the revision. */
    private final Set<Watcher> heavy = new LinkedHashSet<>();

    /** The watchers that end after their earlier events, and the revision that is too large for them. */
    private final Map<Watcher, Long> oversized = new LinkedHashMap<>();

    private long bytes;
    private long eventBytes;

    /** The size of the collected changes of the revision. */
    private long revisionBytes;

    Distribution(WatcherIndex watchers) {
        this.watchers = watchers;
    }

    /**
     * Reads whole revisions, up to the end of the view or until there are enough changes to pass on.
     *
     * @param view the view, held by the caller
     * @param from the first revision
     * @return the last revision that was read
     */
    long read(ReadView view, long from) {
        concerned.forEach(Watcher::takeCollected); // from a read that failed
        concerned.clear();
        large.clear();
        oversized.clear();
        bytes = 0;
        eventBytes = 0;
        VersionCursor changes = view.changes(from, 0);
        long revision = from - 1;
        for (int count = 0; changes.next(); count++) {
            long next = changes.info().modRevision();
            assert next >= revision : "the store has revision " + next + " after " + revision;
            boolean hasEnoughEvents = count >= FEW_CHANGES && eventBytes >= ENOUGH_EVENT_BYTES;
            if (next != revision && (count >= ENOUGH_CHANGES || bytes >= ENOUGH_BYTES || hasEnoughEvents)) {
                return revision;
            }
            if (next != revision) {
                heavy.clear();
                revisionBytes = 0;
                revision = next;
            }
            watchers.forEach(changes.key(), new Match(view, changes, revision));
            limitMemory(revision);
        }
        return view.revision();
    }

    /** A change, which becomes an object only if a watcher wants it. */
    private final class Match implements Consumer<Watcher> {
        private final ReadView view;
        private final VersionCursor cursor;
        private final long revision;
        private @Nullable KeyChange change;

        Match(ReadView view, VersionCursor cursor, long revision) {
            this.view = view;
            this.cursor = cursor;
            this.revision = revision;
        }

        @Override
        public void accept(Watcher watcher) {
            if (!watcher.wants(revision, cursor.info().version() == 0)) {
                return;
            }
            if (!watcher.isPermitted(view)) {
                concerned.add(watcher); // to be removed
                return;
            }
            KeyChange wanted = change;
            if (wanted == null) {
                wanted = new KeyChange(cursor.key(), cursor.version());
                change = wanted;
            }
            int sizeBefore = wanted.collectedBytes();
            wanted.readPrevious(watcher.request(), view);
            if (watcher.collect(wanted)) {
                concerned.add(watcher);
            }
            int added = wanted.collectedBytes() - sizeBefore;
            bytes += added;
            eventBytes += wanted.bytes();
            revisionBytes += added;
            if (watcher.revisionBytes() > LARGE_REVISION_BYTES) {
                limit(watcher);
            }
        }

        private void limit(Watcher watcher) {
            if (watcher.request().fragments()) {
                revisionBytes -= watcher.skipRevision();
                large.put(watcher, revision);
            } else {
                heavy.add(watcher);
            }
        }
    }

    /** Cancels the watchers with the most changes of the revision until the other changes fit into memory. */
    private void limitMemory(long revision) {
        while (revisionBytes > MOST_REVISION_BYTES && !heavy.isEmpty()) {
            long most = heavy.stream().mapToLong(Watcher::revisionBytes).max().orElseThrow();
            heavy.removeIf(watcher -> {
                boolean canceled = watcher.revisionBytes() == most;
                if (canceled) {
                    revisionBytes -= watcher.skipRevision();
                    oversized.put(watcher, revision);
                }
                return canceled;
            });
        }
    }

    /**
     * Passes on the changes.
     *
     * @param reached the last revision that was read; 0 to report to each watcher the revision of its last event
     * @param behind receives the watchers that could not get their events, after they were removed from the index
     * @param inParts receives the watchers that must get a revision in parts, after they were removed from the index
     */
    void deliver(long reached, Consumer<Watcher> behind, ObjLongConsumer<Watcher> inParts) {
        Map<WatchOutbox<?>, Boolean> admitting = new HashMap<>();
        for (Watcher watcher : concerned) {
            List<KeyChange> changes = watcher.takeCollected();
            if (watcher.isClosed()) {
                watchers.remove(watcher);
            } else if (!changes.isEmpty() && !offer(watcher, changes, reached, admitting)) {
                large.remove(watcher);
                oversized.remove(watcher);
                watcher.next = changes.getFirst().version().modRevision();
                watchers.remove(watcher);
                behind.accept(watcher);
            }
        }
        concerned.clear();
        oversized.forEach((watcher, revision) -> {
            watchers.remove(watcher);
            watcher.end("revision " + revision + " has more than 64 MiB of events; watch with the option fragment");
        });
        oversized.clear();
        large.forEach((watcher, revision) -> {
            watchers.remove(watcher);
            inParts.accept(watcher, revision);
        });
        large.clear();
    }

    /** An outbox decides once for all its watchers. They share the changes, and each one left out would read them again. */
    private boolean offer(
            Watcher watcher, List<KeyChange> changes, long reached, Map<WatchOutbox<?>, Boolean> admitting) {
        long revision = reached == 0 || large.containsKey(watcher) || oversized.containsKey(watcher)
                ? changes.getLast().version().modRevision()
                : reached;
        WatchOutbox<?> outbox = watcher.outbox();
        return outbox.offer(watcher, changes, revision, admitting.computeIfAbsent(outbox, WatchOutbox::admits));
    }
}
