package dev.paxoskv.client.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All changes of the watched keys in one revision.
 *
 * @param time null if the store does not know it
 */
public record WatchEvent(long revision, @Nullable Instant time, List<Change> changes) {
    /**
     * A write of a key, with the fields of an {@link Entry}. Of these, a deletion has only the key.
     *
     * @param type {@code put} or {@code delete}
     * @param prev the key before the change; null if it did not exist, or if the watch did not ask for it
     */
    public record Change(
            String type,
            Bytes key,
            Bytes value,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease,
            @Nullable Entry prev) {
        /** Whether the key was deleted. */
        public boolean deleted() {
            return type.equals("delete");
        }
    }
}
