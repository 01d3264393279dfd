package dev.paxoskv.node.recovery;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Chooses the revision at which a restored or recovered cluster begins. */
@FunctionalInterface
public interface RevisionBump {
    /** Keeps the revision, and the history before it. */
    RevisionBump NONE = _ -> 0;

    /** Returns the number to add to the revision of the old state. If it is not 0, all earlier revisions count as compacted. */
    long addedTo(long revision);

    /**
     * Begins at a revision that grows with the time, faster than a cluster writes on average. It is therefore above the revisions
     * of the old cluster and of all earlier restores, none of which the old state knows. A higher rate would soon give
     * numbers of more than 14 digits, which clients in Lua round. Later versions must never yield lower numbers.
     */
    static RevisionBump byClock(InstantSource clock, Consumer<String> warnings) {
        long origin = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        long perMillisecond = 200;
        long withoutClock = 1_000_000_000;
        return revision -> {
            long first = (clock.millis() - origin) * perMillisecond;
            if (first > revision) {
                return first - revision;
            }
            warnings.accept("revision " + revision + " is ahead of this machine's clock, so " + withoutClock
                    + " is added. If clients have used another restore of this data, correct the clock or pass a"
                    + " higher --bump-revision, and repeat the command");
            return withoutClock;
        };
    }
}
