package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Detects that another voter has had a much better {@link LeaderSpeed} than this leader for long enough to be sure. */
final class SlowLeaderDetector {
    private static final long NEVER = -1;

    /** 10 seconds with ticks of 20 ms. */
    private static final int DISK_TICKS = 500;

    private final ProgressTracker progress;
    private long slowSince = NEVER;

    /** A voter that should lead, because of its links or else because of its disk. */
    record Successor(MemberId member, boolean hasBetterLinks) {}

    SlowLeaderDetector(ProgressTracker progress) {
        this.progress = progress;
    }

    /** Whether the time until a transfer is running. */
    boolean isSlow() {
        return slowSince != NEVER;
    }

    /**
     * Returns the voter that should lead instead; null if there is none.
     *
     * @param linksCount false if the links of this member are no reason to hand over
     */
    @Nullable Successor successor(Collection<MemberId> voters, boolean linksCount, long now) {
        MemberId fastest = progress.fastest(voters, now);
        LeaderSpeed measured = progress.ownSpeed();
        LeaderSpeed own =
                linksCount ? measured : new LeaderSpeed(measured.writeMicros(), measured.quorumMillis(), false);
        if (fastest == null
                || !own.isSlowerThan(
                        progress.speed(fastest), isSlow() ? LeaderSpeed.GOOD_FACTOR : LeaderSpeed.SLOW_FACTOR)) {
            slowSince = NEVER;
            return null;
        }
        slowSince = isSlow() ? slowSince : now;
        boolean hasBadLinks = own.hasWorseLinksThan(progress.speed(fastest));
        if (!hasBadLinks && now - slowSince < DISK_TICKS) { // links count as bad only after their own wait
            return null;
        }
        slowSince = NEVER; // retried after the same time, if the transfer fails
        return new Successor(fastest, hasBadLinks);
    }
}
