package dev.paxoskv.node.server.watch;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Limits the memory of the events that wait in all outboxes. A change that waits in several of them counts once. Any thread.
 *
 * <p>At the limit, the outboxes of clients that have not read for a second are evicted, the slowest first. Other clients get one
 * batch of events at a time, and the catch-up slows down for them. A stream that only waits for the node has ten seconds, unless
 * the events reach twice the limit.
 */
final class Backlog {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PATIENCE_IF_READY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int PACED_BYTES = 256 << 10;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int ENTRY_BYTES = 150;

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong lastCheck = new AtomicLong(System.nanoTime() - CHECK_NANOS);
    private final Collection<WatchOutbox<?>> clients;
    private final LongSupplier limit;

    Backlog(Collection<WatchOutbox<?>> clients, LongSupplier limit) {
        this.clients = clients;
        this.limit = limit;
    }

    void add(List<KeyChange> changes) {
        bytes.addAndGet(entryBytes(changes));
        for (KeyChange change : changes) {
            if (change.hold()) {
                bytes.addAndGet(change.bytes());
            }
        }
    }

    void remove(List<KeyChange> changes) {
        bytes.addAndGet(-entryBytes(changes));
        for (KeyChange change : changes) {
            if (change.release()) {
                bytes.addAndGet(-change.bytes());
            }
        }
    }

    /** The memory that an outbox needs for itself, even if it shares all changes with others. */
    private static long entryBytes(List<KeyChange> changes) {
        return ENTRY_BYTES + (long) Integer.BYTES * changes.size();
    }

    long bytes() {
        return bytes.get();
    }

    boolean isFull() {
        return bytes.get() > limit.getAsLong();
    }

    /** Gives the clients a moment to take their events, if it is full and has grown much since it had this size. */
    void pace(long before) {
        if (bytes.get() - before < PACED_BYTES) {
            return;
        }
        long begun = System.nanoTime();
        while (isFull() && System.nanoTime() - begun < (isOverfull() ? PATIENCE_NANOS : CHECK_NANOS)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean isOverfull() {
        return bytes.get() * 4 / 5 > limit.getAsLong();
    }

    /** Makes room if necessary. Not to be called with the lock of an outbox. */
    void limit() {
        limit(System.nanoTime());
    }

    void limit(long now) {
        long last = lastCheck.get();
        if (!isFull() || now - last < CHECK_NANOS || !lastCheck.compareAndSet(last, now)) {
            return;
        }
        List<WatchOutbox<?>> stalled = clients.stream()
                .filter(client -> client.hasEvents() && now - client.lastRead() > PATIENCE_NANOS)
                .sorted(Comparator.comparingLong(client -> client.lastRead() - now))
                .toList();
        for (WatchOutbox<?> client : stalled) {
            boolean isSpared = client.isReady() && now - client.lastRead() < PATIENCE_IF_READY_NANOS;
            if (isSpared ? bytes.get() / 2 > limit.getAsLong() : isFull()) {
                client.evict();
            }
        }
    }
}
