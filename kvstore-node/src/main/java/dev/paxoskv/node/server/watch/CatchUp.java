package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Reads older changes from the store for the lagging watchers, until they can join the {@link Feed}.
 *
 * <p>It reads from the oldest revision that a watcher needs to the newest one, and watchers join on the way, as in an
 * elevator. Watchers that need earlier revisions wait for the next round. So many clients that reconnect at the same time
 * cost one scan.
 */
final class CatchUp extends Loop {
    private final Supplier<ReadView> newest;
    private final Consumer<Watcher> upToDate;
    private final Backlog backlog;
    private final Scan scan;
    private final List<Watcher> nextRound = new ArrayList<>();

    /**
     * Creates a reader that is not running.
     *
     * @param newest the newest view of the store
     * @param behind receives the watchers whose clients do not read fast enough
     * @param inParts receives the watchers that must get a revision in parts
     * @param upToDate receives the watchers that have all revisions before their next one
     */
    CatchUp(
            Supplier<ReadView> newest,
            Backlog backlog,
            Consumer<Watcher> behind,
            ObjLongConsumer<Watcher> inParts,
            Consumer<Watcher> upToDate,
            Consumer<Throwable> onFailure) {
        super("watch-catch-up", onFailure);
        this.backlog = backlog;
        this.upToDate = upToDate;
        this.scan = new Scan(newest, behind, inParts);
        this.newest = newest;
    }

    /** Adds a watcher that needs the revisions from its next one on. Thread-safe. */
    void add(Watcher watcher) {
        submit(() -> {
            if (watcher.isClosed()) {
                return;
            }
            if (!scan.watchers().isEmpty() && watcher.next >= scan.next()) {
                scan.watchers().add(watcher);
            } else {
                nextRound.add(watcher);
            }
        });
    }

    /** The newest view of the store. */
    ReadView view() {
        return newest.get();
    }

    /** Removes a closed watcher. Thread-safe. */
    void remove(Watcher watcher) {
        submit(() -> scan.watchers().remove(watcher));
    }

    @Override
    boolean step() {
        if (scan.watchers().isEmpty()) {
            scan.stop();
            startRound();
        }
        if (scan.watchers().isEmpty()) {
            return false;
        }
        long waiting = backlog.bytes();
        int before = scan.watchers().all().size();
        if (!scan.advance(true)) {
            for (Watcher watcher : scan.watchers().removeAll()) {
                watcher.next = Math.max(watcher.next, scan.next());
                upToDate.accept(watcher);
            }
        } else if (scan.watchers().all().size() < before) {
            scan.skipUnwanted();
        }
        backlog.pace(waiting);
        return true;
    }

    private void startRound() {
        nextRound.removeIf(Watcher::isClosed);
        scan.startAt(nextRound.stream().mapToLong(watcher -> watcher.next).min().orElse(0));
        nextRound.forEach(scan.watchers()::add);
        nextRound.clear();
    }
}
