package dev.paxoskv.node.tools.bench;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Schedules operations. In a closed loop the next operation is always due now. In an open loop operations are due at fixed
 * intervals, however fast the servers are, and latency counts from the scheduled time. Waiting for a free client is part of
 * the latency, so a server cannot hide a stall by slowing down its load. Thread-safe.
 */
final class Pace {
    private final long intervalNanos;
    private volatile Schedule schedule;

    Pace(int operationsPerSecond, long now) {
        intervalNanos = operationsPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / operationsPerSecond;
        schedule = new Schedule(now, new AtomicLong());
    }

    /** Drops overdue operations and starts a new schedule at {@code now}. */
    void restart(long now) {
        schedule = new Schedule(now, new AtomicLong());
    }

    /** Returns the {@link System#nanoTime} at which the caller's next operation is due; a past time if it is late. */
    long nextDue(long now) {
        if (intervalNanos == 0) {
            return now;
        }
        Schedule current = schedule;
        return current.start() + current.tickets().getAndIncrement() * intervalNanos;
    }

    private record Schedule(long start, AtomicLong tickets) {}
}
