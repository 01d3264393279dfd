package dev.paxoskv.client;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The watches and leases that end with their client. Thread-safe. */
final class Resources {
    private final Map<Object, Runnable> open = new ConcurrentHashMap<>();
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

    void close() {
        closed = true;
        open.values().forEach(Runnable::run);
    }
}
