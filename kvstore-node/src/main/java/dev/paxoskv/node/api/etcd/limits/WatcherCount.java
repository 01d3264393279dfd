package dev.paxoskv.node.api.etcd.limits;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the watchers of a connection.
 *
 * @param watchers the number of watchers now
 * @param limit the highest number
 */
public record WatcherCount(AtomicInteger watchers, int limit) {

    /** Counts another watcher. Returns false, and does not count it, if there are too many. */
    public boolean add() {
        if (watchers.incrementAndGet() <= limit) {
            return true;
        }
        watchers.decrementAndGet();
        return false;
    }

    public void remove(int number) {
        watchers.addAndGet(-number);
    }
}
