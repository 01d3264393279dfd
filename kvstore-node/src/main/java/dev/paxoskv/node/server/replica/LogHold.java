package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The part of the log that archivers have not stored yet. It is kept up to a size, and only while the member is not close to
 * its quota. So an archiver that is slow or gone never makes a member reject writes. Thread-safe.
 */
final class LogHold {

    static final long MAX_BYTES = 256L << 20;

    /** A hold ends after this time without a request. */
    static final Duration PATIENCE = Duration.ofHours(1);

    /** The lowest slot of this period and of the previous one counts, so that the slower of two archivers decides. */
    static final Duration PERIOD = Duration.ofSeconds(15);

    private final Supplier<SpaceStatus> space;
    private final LongSupplier nanoTime;
    private long current = Long.MAX_VALUE;
    private long previous = Long.MAX_VALUE;
    private long periodStart;

    LogHold(Supplier<SpaceStatus> space, LongSupplier nanoTime) {
        this.space = space;
        this.nanoTime = nanoTime;
    }

    /** An archiver needs this slot and all later ones. */
    synchronized void keep(long slot) {
        long now = nanoTime.getAsLong();
        if (current == Long.MAX_VALUE || now - periodStart >= PERIOD.toNanos()) {
            previous = current;
            current = slot;
            periodStart = now;
        }
        current = Math.min(current, slot);
    }

    synchronized LogTail.Wanted wanted() {
        if (current == Long.MAX_VALUE) {
            return LogTail.Wanted.NOTHING;
        }
        SpaceStatus now = space.get();
        boolean hasRoom = now.state() == SpaceStatus.State.OK && !now.isNearlyFull();
        return hasRoom && nanoTime.getAsLong() - periodStart < PATIENCE.toNanos()
                ? new LogTail.Wanted(Math.min(current, previous) - 1, MAX_BYTES)
                : LogTail.Wanted.NOTHING;
    }
}
