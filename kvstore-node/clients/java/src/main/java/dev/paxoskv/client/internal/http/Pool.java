package dev.paxoskv.client.internal.http;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The endpoints and the connections of a client. Each request in progress has a connection of its own. Thread-safe. */
final class Pool {
    private static final int MAX_IDLE = 64;

    private final Supplier<Http> factory;
    private final List<URI> endpoints;
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final Set<Http> busy = new HashSet<>();
    private final Duration timeout;
    private int preferred;
    private boolean closed;

    private record Idle(URI endpoint, Http http) {}

    Pool(Supplier<Http> factory, List<URI> endpoints) {
        this.factory = factory;
        this.endpoints = List.copyOf(endpoints);
        Http first = factory.get(); // reports invalid settings at once
        timeout = first.timeout();
        idle.add(new Idle(endpoints.get(0), first));
    }

    Duration timeout() {
        return timeout;
    }

    /** Returns all endpoints, from the preferred one on. */
    synchronized List<URI> endpoints() {
        List<URI> order = new ArrayList<>(endpoints);
        Collections.rotate(order, -preferred);
        return order;
    }

    /** Prefers the next endpoint, unless another request has already left this one. */
    synchronized void avoid(URI endpoint) {
        if (endpoints.get(preferred).equals(endpoint)) {
            preferred = (preferred + 1) % endpoints.size();
        }
    }

    /** Returns a client for one request. The caller must {@link #give} it back. */
    Http take(URI endpoint) {
        Http kept = takeIdle(endpoint);
        Http http = kept != null ? kept : factory.get();
        synchronized (this) {
            busy.add(http);
            if (closed) {
                http.abort();
            }
        }
        return http;
    }

    /** Prefers the newest connection to this endpoint. Otherwise the oldest one is replaced. */
    private synchronized @Nullable Http takeIdle(URI endpoint) {
        for (Iterator<Idle> all = idle.iterator(); all.hasNext(); ) {
            Idle each = all.next();
            if (each.endpoint().equals(endpoint) || !all.hasNext()) {
                all.remove();
                return each.http();
            }
        }
        return null;
    }

    synchronized void give(URI endpoint, Http http) {
        busy.remove(http);
        idle.addFirst(new Idle(endpoint, http));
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
