package dev.paxoskv.node.server.replica.space;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Checks whether the volume has space for another member's state next to the current one. After it ran out of space,
 * nothing is fetched until some space is free and a pause has passed. The pause doubles with each failure, up to a
 * minute. Otherwise a member without enough space would fetch gigabytes without a break. Thread-safe.
 */
public final class InstallSpaceCheck {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final BooleanSupplier hasRoom;
    private final LongSupplier nanoTime;
    private volatile long resumeNanos;

    /** The length of the last pause; 0 if no attempt has failed since the last installation. */
    private volatile long pauseNanos;

    /**
     * Creates a check that has not failed yet.
     *
     * @param hasRoom checks the volume
     * @param nanoTime a monotonic clock
     */
    public InstallSpaceCheck(BooleanSupplier hasRoom, LongSupplier nanoTime) {
        this.hasRoom = hasRoom;
        this.nanoTime = nanoTime;
        this.resumeNanos = nanoTime.getAsLong();
    }

    /**
     * Checks that there is space for some more MiB.
     *
     * @throws IOException if there is not enough
     */
    public void require() throws IOException {
        if (!hasRoom.getAsBoolean()) {
            ranOut();
            throw new IOException("no space left for the state of another member");
        }
    }

    /** Starts a pause, because the volume is full. A second report of the same failure changes nothing. */
    public synchronized void ranOut() {
        long now = nanoTime.getAsLong();
        if (now - resumeNanos >= 0) {
            pauseNanos = Math.clamp(2 * pauseNanos, FIRST_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
            resumeNanos = now + pauseNanos;
        }
    }

    /** Forgets earlier failures, because a state has been installed. */
    public synchronized void installed() {
        pauseNanos = 0;
    }

    /** Whether the next attempt must wait. */
    public boolean isPaused() {
        return nanoTime.getAsLong() - resumeNanos < 0 || (pauseNanos > 0 && !hasRoom.getAsBoolean());
    }
}
