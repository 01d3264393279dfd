package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the changes of the store for a group of watchers, step by step. It holds the newest view that it has read
 * completely, so that a compaction does not overtake it. Not thread-safe.
 */
final class Scan {
    private final Supplier<ReadView> newest;
    private final Consumer<Watcher> behind;
    private final ObjLongConsumer<Watcher> inParts;
    private final WatcherIndex watchers = new WatcherIndex();
    private final Distribution distribution = new Distribution(watchers);
    private @Nullable ReadView held;
    private ReadView.@Nullable Hold hold;
    private long next;

    /**
     * Creates a scan without watchers.
     *
     * @param newest the newest view of the store
     * @param behind receives the watchers that left because they could not get their events
     * @param inParts receives the watchers that left because they must get a revision in parts
     */
    Scan(Supplier<ReadView> newest, Consumer<Watcher> behind, ObjLongConsumer<Watcher> inParts) {
        this.inParts = inParts;
        this.newest = newest;
        this.behind = behind;
    }

    WatcherIndex watchers() {
        return watchers;
    }

    /** The first unread revision. */
    long next() {
        return next;
    }

    /** Whether it holds a view. */
    boolean isStarted() {
        return held != null;
    }

    /** Continues from this revision. */
    void startAt(long revision) {
        stop();
        next = revision;
    }

    /** Continues after all current changes. */
    void startAtEnd() {
        ReadView view = newest.get();
        hold(view);
        next = view.revision() + 1;
    }

    /** Passes over the revisions that none of the watchers needs. */
    void skipUnwanted() {
        long wanted =
                watchers.all().stream().mapToLong(watcher -> watcher.next).min().orElse(next);
        next = Math.max(next, wanted);
    }

    /** Releases the view. */
    void stop() {
        if (hold != null) {
            hold.close();
        }
        hold = null;
        held = null;
    }

    private void hold(ReadView view) {
        if (!view.equals(held)) {
            ReadView.Hold newer = view.hold();
            stop();
            held = view;
            hold = newer;
        }
    }

    /**
     * Reads some changes and passes them on.
     *
     * @param tellsReached whether to report to the watchers the last revision that was read, instead of the revision of their last
     *     event
     * @return whether there are more
     */
    boolean advance(boolean tellsReached) {
        ReadView view = newest.get();
        ReadView last = held;
        if (last == null || !view.isOfSameStore(last)) {
            hold(view);
            endCompacted(view.compactRevision());
            last = view;
        }
        if (next <= view.revision()) {
            try (ReadView.Hold _ = view.hold()) {
                long read = distribution.read(view.withRevisionsOf(last), next);
                distribution.deliver(tellsReached ? read : 0, behind, inParts);
                next = read + 1;
            }
        }
        if (next <= view.revision()) {
            return true;
        }
        hold(view);
        return false;
    }

    private void endCompacted(long compactRevision) {
        for (Watcher watcher : List.copyOf(watchers.all())) {
            if (Math.max(next, watcher.next) < compactRevision) {
                watchers.remove(watcher);
                watcher.endCompacted(compactRevision);
            }
        }
        next = Math.max(next, compactRevision);
    }

    /** Whether the changes from a revision on, which were already read, can be read again. */
    boolean canRepeat(long revision) {
        return held != null && revision >= held.compactRevision();
    }

    /**
     * Passes missed changes to watchers, if there are few of them.
     *
     * @param late watchers whose next revision was already read
     * @return whether they are up to date now; if not, they must continue elsewhere from their next revision
     */
    boolean repeat(WatcherIndex late) {
        ReadView view = held;
        if (view == null || late.isEmpty()) {
            return late.isEmpty();
        }
        long from = late.all().stream().mapToLong(watcher -> watcher.next).min().orElse(next);
        Distribution missed = new Distribution(late);
        long read = missed.read(view, from);
        missed.deliver(0, behind, inParts);
        late.all().forEach(watcher -> watcher.next = Math.max(watcher.next, read + 1));
        return read + 1 >= next;
    }
}
