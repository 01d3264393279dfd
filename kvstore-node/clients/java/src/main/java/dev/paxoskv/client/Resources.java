package dev.paxoskv.client;

import dev.paxoskv.client.internal.http.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The watches and leases that end with their client. Thread-safe. */
final class Resources {
    /** Each resource has a shorter limit of its own. */
    private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);

    private final Map<Object, Runnable> open = new ConcurrentHashMap<>();
    private List<Thread> closers = List.of();
    private volatile boolean closed;

    void add(Object resource, Runnable closer) {
        open.put(resource, closer);
        if (closed) {
            closer.run();
            throw new IllegalStateException("the client is closed");
        }
    }

    void remove(Object resource) {
        open.remove(resource);
    }

    /** Closes all at the same time. A second caller waits for them too, because it closes their connections next. */
    void close() {
        Daemons.await(startClosing(), LONGEST_CLOSE);
    }

    private synchronized List<Thread> startClosing() {
        if (!closed) {
            closed = true;
            closers = open.values().stream()
                    .map(closer -> Daemons.start("paxoskv-close", closer))
                    .toList();
        }
        return closers;
    }
}
