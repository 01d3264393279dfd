package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Passes new changes to the watchers that are up to date. Reads each change once, regardless of the number of
 * watchers.
 *
 * <p>A watcher that joins may have missed the last few revisions; the feed repeats them for it.
 */
final class Feed extends Loop {
    /** A watcher that has missed more revisions than this is lagging. */
    private static final long MOST_MISSED = 1000;

    private final Consumer<Watcher> behind;
    private final Scan scan;
    private final List<Watcher> joining = new ArrayList<>();
    private final List<ProgressRequest> progress = new ArrayList<>();
    private volatile boolean listening;
    private volatile int size;
    private volatile long passedOn;

    /**
     * Creates a feed that is not running.
     *
     * @param newest the newest view of the store
     * @param behind receives the watchers that are no longer up to date
     * @param inParts receives the watchers that must get a revision in parts
     */
    Feed(
            Supplier<ReadView> newest,
            Consumer<Watcher> behind,
            ObjLongConsumer<Watcher> inParts,
            Consumer<Throwable> onFailure) {
        super("watch-feed", onFailure);
        this.behind = behind;
        this.scan = new Scan(newest, this::leave, (watcher, revision) -> {
            watcher.inFeed = false;
            inParts.accept(watcher, revision);
        });
    }

    /** The number of watchers that are up to date. */
    int size() {
        return size;
    }

    /** The outboxes of its watchers got all events up to this revision. Thread-safe. */
    long passedOn() {
        return passedOn;
    }

    /** There is a new view. Thread-safe. */
    void published() {
        if (listening) {
            signal();
        }
    }

    /** Adds a watcher that needs the revisions from its next one on. Thread-safe. */
    void join(Watcher watcher) {
        submit(() -> joining.add(watcher));
    }

    /** Removes a closed watcher. Thread-safe. */
    void remove(Watcher watcher) {
        submit(() -> {
            scan.watchers().remove(watcher);
            watcher.inFeed = false;
        });
    }

    /** Treats a watcher as lagging if its outbox has dropped events. One that is elsewhere is noticed when it joins. Thread-safe. */
    void recall(Watcher watcher) {
        submit(() -> {
            if (watcher.inFeed && watcher.hasGap()) {
                scan.watchers().remove(watcher);
                leave(watcher);
            }
        });
    }

    /** Responds when all currently published changes are passed on. Thread-safe. */
    void report(ProgressRequest request) {
        submit(() -> progress.add(request));
    }

    private void leave(Watcher watcher) {
        watcher.inFeed = false;
        behind.accept(watcher);
    }

    @Override
    boolean step() {
        boolean needed = !scan.watchers().isEmpty() || !joining.isEmpty();
        listening = needed; // before a view is read, so that the next one is not missed
        if (!needed) {
            scan.stop();
            answerProgress();
            size = 0;
            return false;
        }
        if (!scan.isStarted()) {
            scan.startAtEnd();
        }
        boolean more = scan.advance(false);
        passedOn = scan.next() - 1;
        if (more) {
            return true;
        }
        joinAll();
        answerProgress();
        size = scan.watchers().all().size();
        return false;
    }

    private void joinAll() {
        WatcherIndex late = new WatcherIndex();
        for (Watcher watcher : joining) {
            if (watcher.isClosed()) {
                continue;
            }
            if (watcher.next >= scan.next()) {
                add(watcher);
            } else if (watcher.next >= scan.next() - MOST_MISSED && scan.canRepeat(watcher.next)) {
                late.add(watcher);
            } else {
                behind.accept(watcher);
            }
        }
        joining.clear();
        boolean complete;
        try {
            complete = scan.repeat(late);
        } catch (RuntimeException unreadable) {
            late.all().forEach(this::joinLater);
            throw unreadable;
        }
        late.all().forEach(complete ? this::add : behind);
    }

    private void joinLater(Watcher watcher) {
        watcher.takeCollected(); // the changes before the failure, which it gets again
        joining.add(watcher);
    }

    private void add(Watcher watcher) {
        if (watcher.hasGap()) {
            behind.accept(watcher);
            return;
        }
        watcher.inFeed = true;
        scan.watchers().add(watcher);
    }

    private void answerProgress() {
        long reached = scan.next() - 1;
        for (ProgressRequest request : progress) {
            boolean upToDate =
                    request.watchers().stream().allMatch(watcher -> watcher.inFeed && watcher.next <= reached + 1);
            if (upToDate) {
                request.watchers().forEach(watcher -> watcher.progressed(reached));
            }
            request.watchers().getFirst().outbox().report(request, upToDate ? reached : 0);
        }
        progress.clear();
    }
}
