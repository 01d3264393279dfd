package dev.paxoskv.client.internal.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections of a client. Each request in progress has a connection of its own. Thread-safe. */
final class Pool {
    private static final int MAX_IDLE = 64;

    private final Supplier<Http> factory;
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Set<Http> busy = new HashSet<>();
    private final Duration timeout;
    private boolean closed;

    private record Idle(Route route, Http http) {}

    Pool(Supplier<Http> factory, Route preferred) {
        this.factory = factory;
        Http first = factory.get(); // reports invalid settings at once
        timeout = first.timeout();
        idle.add(new Idle(preferred, first));
    }

    Duration timeout() {
        return timeout;
    }

    /** Returns a client for one request. The caller must {@link #give} it back. */
    Http take(Route route) {
        Http kept = takeIdle(route);
        Http http = kept != null ? kept : factory.get();
        synchronized (this) {
            busy.add(http);
            if (closed) {
                http.abort();
            }
        }
        return http;
    }

    /** Prefers the newest connection of this route. Otherwise the oldest one is replaced. */
    private synchronized @Nullable Http takeIdle(Route route) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle each = all.next();
            if (each.route().equals(route) || !all.hasNext()) {
                all.remove();
                return each.http();
            }
        }
        return null;
    }

    synchronized void give(Route route, Http http) {
        busy.remove(http);
        idle.addFirst(new Idle(route, http));
        if (closed || idle.size() > MAX_IDLE) {
            idle.removeLast().http().abort();
        }
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        busy.forEach(Http::abort);
        while (!idle.isEmpty()) {
            idle.removeLast().http().close();
        }
    }
}
