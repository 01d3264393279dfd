package dev.paxoskv.client.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the versions of a key, the newest first.
 *
 * @param revision the revision of the store
 * @param compactRevision reads and watches cannot use older revisions
 * @param oldestRevision all changes after this revision are known
 * @param cursor requests the next page; null on the last one
 */
public record HistoryPage(
        long revision,
        long compactRevision,
        long oldestRevision,
        List<Version> items,
        @Nullable String cursor) {
    /** Creates a page of a history that begins at the compacted revision. */
    public HistoryPage(long revision, long compactRevision, List<Version> items, @Nullable String cursor) {
        this(revision, compactRevision, Math.max(1, compactRevision), items, cursor);
    }

    /**
     * A write of the key, with the fields of an {@link Entry}. A deletion has only its {@code modRevision}, its
     * time and its author.
     *
     * @param time null if the store does not know it
     * @param user who made the change; null if the store does not know it, or the client may not
     * @param leaseExpired whether the store knows that the expiry of a lease deleted the key
     * @param erased whether the value is erased, and therefore empty here
     * @param userHidden whether the client may not see the user who made the change
     */
    public record Version(
            Bytes value,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease,
            boolean deleted,
            @Nullable Instant time,
            @Nullable String user,
            boolean leaseExpired,
            boolean erased,
            boolean userHidden) {

        /** Creates a version whose user is not hidden. */
        public Version(
                Bytes value,
                long createRevision,
                long modRevision,
                long version,
                @Nullable String lease,
                boolean deleted,
                @Nullable Instant time,
                @Nullable String user,
                boolean leaseExpired,
                boolean erased) {
            this(value, createRevision, modRevision, version, lease, deleted, time, user, leaseExpired, erased, false);
        }

        /** Creates a version that is not erased. */
        public Version(
                Bytes value,
                long createRevision,
                long modRevision,
                long version,
                @Nullable String lease,
                boolean deleted,
                @Nullable Instant time,
                @Nullable String user,
                boolean leaseExpired) {
            this(value, createRevision, modRevision, version, lease, deleted, time, user, leaseExpired, false);
        }

        /** Creates a version whose author is unknown. */
        public Version(
                Bytes value,
                long createRevision,
                long modRevision,
                long version,
                @Nullable String lease,
                boolean deleted,
                @Nullable Instant time) {
            this(value, createRevision, modRevision, version, lease, deleted, time, null, false, false);
        }
    }
}
