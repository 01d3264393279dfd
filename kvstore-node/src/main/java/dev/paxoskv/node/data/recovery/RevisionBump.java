package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.storage.StorageException;
import java.time.Instant;
import java.time.InstantSource;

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
     * It throws a {@link StorageException} if the clock is behind the revision of the old state.
     */
    static RevisionBump byClock(InstantSource clock) {
        long origin = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        long perMillisecond = 200;
        return revision -> {
            long first = (clock.millis() - origin) * perMillisecond;
            if (first > revision) {
                return first - revision;
            }
            throw new StorageException(
                    "cannot choose a revision that no client has seen, because this machine's clock ("
                            + clock.instant() + ") is behind the data. No data was changed. Correct the clock, or add"
                            + " --bump-revision with more revisions than clients can have seen since this data, such as 1000000000");
        };
    }
}
