package dev.paxoskv.node.server.watch;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The number and the memory of the watchers of a node. Thread-safe. */
final class OpenWatchers {
    private static final int MOST = 200_000;

    /** Without its keys. */
    private static final int WATCHER_BYTES = 600;

    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /** Counts a watcher in any case, and returns whether it is within the limits. */
    boolean add(WatchRequest request, long mostBytes) {
        boolean fits = bytes.addAndGet(bytesOf(request)) <= mostBytes;
        return count.incrementAndGet() <= MOST && fits;
    }

    void remove(WatchRequest request) {
        bytes.addAndGet(-bytesOf(request));
        count.decrementAndGet();
    }

    static long bytesOf(WatchRequest request) {
        byte[] to = request.to();
        return (long) WATCHER_BYTES + request.from().length + (to == null ? 0 : to.length);
    }

    int count() {
        return count.get();
    }

    long bytes() {
        return bytes.get();
    }
}
