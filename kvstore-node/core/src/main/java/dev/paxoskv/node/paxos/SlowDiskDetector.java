package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Detects that this leader's disk has been much slower than another voter's for a long time. Each batch waits for the
 * leader's disk, so all clients are served faster if that voter leads.
 */
final class SlowDiskDetector {
    private static final long NEVER = -1;

    /** A disk is slow if it is slower by this factor. */
    private static final int SLOW_FACTOR = 10;

    /** The factor below which the disk no longer counts as slow. */
    private static final int GOOD_FACTOR = 5;

    /** Faster writes are no reason for a leadership transfer, however fast other disks are. */
    private static final long GOOD_MICROS = 2_000;

    /** 10 seconds with ticks of 20 ms. */
    private static final int LONG_TICKS = 500;

    private final DiskLatency disk;
    private final ProgressTracker progress;
    private long slowSince = NEVER;

    SlowDiskDetector(DiskLatency disk, ProgressTracker progress) {
        this.disk = disk;
        this.progress = progress;
    }

    /** Whether a disk is good enough for a leader, compared with another one. An unknown speed is 0. */
    static boolean isGood(long micros, long otherMicros) {
        return otherMicros == 0 || micros < GOOD_MICROS || micros < GOOD_FACTOR * otherMicros;
    }

    /** Whether the time until a transfer is running. */
    boolean isSlow() {
        return slowSince != NEVER;
    }

    /** Returns the voter that should lead instead; null if there is none. */
    @Nullable MemberId successor(Collection<MemberId> voters, long now) {
        MemberId fastest = progress.fastest(voters, now);
        long own = disk.usualMicros();
        long best = fastest == null ? 0 : progress.writeMicros(fastest);
        if (isGood(own, best)) {
            slowSince = NEVER;
        } else if (slowSince == NEVER && own >= SLOW_FACTOR * best) {
            slowSince = now;
        }
        if (slowSince == NEVER || now - slowSince < LONG_TICKS) {
            return null;
        }
        slowSince = NEVER; // retried after the same time, if the transfer fails
        return fastest;
    }
}
