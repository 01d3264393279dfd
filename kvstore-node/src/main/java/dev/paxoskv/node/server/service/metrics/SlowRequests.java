package dev.paxoskv.node.server.service.metrics;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Logs slow requests with the time spent in each stage. Limits the number of lines per period. Thread-safe. */
final class SlowRequests {
    private static final long SLOW_NANOS = Duration.ofMillis(500).toNanos();
    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int LINES = 5;

    private final LongSupplier nanoTime;
    private final Consumer<String> log;
    private final AtomicLong suppressed = new AtomicLong();
    private long periodBegan;
    private int lines = LINES;

    SlowRequests(LongSupplier nanoTime, Consumer<String> log) {
        this.nanoTime = nanoTime;
        this.log = log;
        this.periodBegan = nanoTime.getAsLong() - PERIOD_NANOS;
    }

    static boolean isSlow(long nanos) {
        return nanos >= SLOW_NANOS;
    }

    /**
     * Reports a slow request that has ended.
     *
     * @param request the interface and the operation
     * @param outcome the outcome
     * @param nanos its duration
     * @param stages the stages and their times; empty if unknown
     */
    void ended(String request, String outcome, long nanos, String stages) {
        if (!mayLog()) {
            suppressed.incrementAndGet();
            return;
        }
        long others = suppressed.getAndSet(0);
        log.accept(
                "slow request: " + request + " took " + Duration.ofNanos(nanos).toMillis() + " ms, outcome " + outcome
                        + (stages.isEmpty() ? "" : " (" + stages + ")")
                        + (others == 0 ? "" : "; " + others + " more slow requests since the last such message"));
    }

    private synchronized boolean mayLog() {
        long now = nanoTime.getAsLong();
        if (now - periodBegan >= PERIOD_NANOS) {
            periodBegan = now;
            lines = 0;
        }
        return lines++ < LINES;
    }
}
