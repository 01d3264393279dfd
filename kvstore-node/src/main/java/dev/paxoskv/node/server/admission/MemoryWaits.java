package dev.paxoskv.node.server.admission;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The statistics of the waits in a {@link Ledger}, which reports them under its lock. Any thread may read them. */
public final class MemoryWaits {
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Ledger ledger;
    private final LongSupplier clock;
    private final AtomicInteger waiting = new AtomicInteger();
    private final LongAdder delayed = new LongAdder();
    private final LongAdder micros = new LongAdder();

    /** Taken when a wait begins, because at its end the holder has let go. */
    private @Nullable Sample atBeginning;

    private volatile @Nullable Sample ofLongWait;

    private record Sample(long nanos, Ledger.Holder holder) {}

    MemoryWaits(Ledger ledger, LongSupplier clock) {
        this.ledger = ledger;
        this.clock = clock;
    }

    /** Returns the time. */
    long begun() {
        long now = clock.getAsLong();
        waiting.incrementAndGet();
        if (atBeginning == null || now - atBeginning.nanos >= LONG_NANOS) {
            atBeginning = new Sample(now, ledger.largestHolder());
        }
        return now;
    }

    void ended(long begun) {
        long now = clock.getAsLong();
        waiting.decrementAndGet();
        delayed.increment();
        micros.add(TimeUnit.NANOSECONDS.toMicros(now - begun));
        if (now - begun >= LONG_NANOS && atBeginning != null) {
            ofLongWait = new Sample(now, atBeginning.holder);
        }
    }

    public int waiting() {
        return waiting.get();
    }

    /** The number of waits that have ended. */
    public long delayed() {
        return delayed.sum();
    }

    /** Their total time. */
    public double seconds() {
        return micros.doubleValue() / 1e6;
    }

    /** Who held the most, if a wait has taken a second within the last minute. */
    public Optional<Ledger.Holder> recentCause() {
        long now = clock.getAsLong();
        return ledger.hasWaitedSince(now - LONG_NANOS)
                ? Optional.of(ledger.largestHolder())
                : Optional.ofNullable(ofLongWait)
                        .filter(sample -> now - sample.nanos < RECENT_NANOS)
                        .map(Sample::holder);
    }
}
