package dev.paxoskv.client.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A revision, when it was written, and by whom.
 *
 * @param time the second; null if the store does not know it
 * @param user null if the store does not know it, or the client may not
 * @param leaseExpired true if the revision is known to be the expiry of a lease; else null
 * @param userHidden true if the client may not see the user who made the revision; else null
 */
public record RevisionInfo(
        long revision,
        @Nullable Instant time,
        @Nullable String user,
        @Nullable Boolean leaseExpired,
        @Nullable Boolean userHidden) {

    /** Creates one whose user is not hidden. */
    public RevisionInfo(long revision, @Nullable Instant time, @Nullable String user, @Nullable Boolean leaseExpired) {
        this(revision, time, user, leaseExpired, null);
    }
}
