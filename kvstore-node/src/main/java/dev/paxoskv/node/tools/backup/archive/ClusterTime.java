package dev.paxoskv.node.tools.backup.archive;

import java.util.function.Consumer;

/**
 * What an archiver knows about the clocks of its cluster. A steady offset from its own clock is skew, and puts no time in doubt.
 * The thread that copies the log changes it, and any thread may read {@link #millis} and {@link #skew}.
 */
final class ClusterTime {
    private static final long NOTABLE_MILLIS = 5_000;

    private final Consumer<String> events;
    private volatile long millis;
    private volatile long skew;
    private long announced;
    private long lead;

    ClusterTime(Consumer<String> events) {
        this.events = events;
    }

    /** A member has read its clock between two times of the archiver. */
    void read(long memberMillis, long asked, long answered) {
        skew = memberMillis - Math.max(asked, Math.min(memberMillis, answered));
        if (millis == 0) {
            lead = Math.max(0, skew);
        }
        millis = memberMillis;
        if (Math.abs(skew - announced) >= NOTABLE_MILLIS) {
            announced = skew;
            events.accept("clock skew: the archiver is " + Math.round(Math.abs(skew) / 1000.0) + " s "
                    + (skew > 0 ? "behind" : "ahead of")
                    + " the cluster. Times in the archive are those of the cluster");
        }
    }

    /** The newest stamp is stored with the doubt that it raised, so its offset is no news from here on. */
    void accept(long stamp, long now) {
        lead = Math.max(0, Math.max(skew, stamp - now));
    }

    /** How far stamps are known to be ahead of the archiver's clock. */
    long lead() {
        return lead;
    }

    /** The time of the member that was read last; 0 before the first one. */
    long millis() {
        return millis;
    }

    /** How far that member's clock is ahead of the archiver's; negative if it is behind. */
    long skew() {
        return skew;
    }
}
