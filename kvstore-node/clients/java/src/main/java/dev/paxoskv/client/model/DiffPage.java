package dev.paxoskv.client.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the keys that differ between two revisions, in the order of the keys.
 *
 * @param fromRevision the older revision
 * @param revision the newer revision
 * @param cursor requests the next page; null on the last one
 * @param atomic whether a revert of all pages is one transaction; null before the last page
 */
public record DiffPage(
        long fromRevision,
        long revision,
        List<Item> items,
        @Nullable String cursor,
        @Nullable Boolean atomic) {
    /** Creates a page that does not say whether its revert is atomic. */
    public DiffPage(long fromRevision, long revision, List<Item> items, @Nullable String cursor) {
        this(fromRevision, revision, items, cursor, null);
    }

    /**
     * A key whose value or lease differs.
     *
     * @param change {@code "created"}, {@code "changed"} or {@code "deleted"}
     * @param action what a revert does: {@code restore}, {@code reset}, {@code delete}, {@code skip} because of a
     *     lease, {@code keep} because of a later write, or {@code erased} because a value is erased, and empty here
     * @param before null if the key was created
     * @param after null if the key was deleted
     * @param lastChange the last write or deletion of the key
     */
    public record Item(
            String change,
            @Nullable String action,
            Bytes key,
            @Nullable State before,
            @Nullable State after,
            @Nullable RevisionInfo lastChange) {

        /** Creates an item whose last change is unknown. */
        public Item(String change, @Nullable String action, Bytes key, @Nullable State before, @Nullable State after) {
            this(change, action, key, before, after, null);
        }
    }

    /** A key at one of the two revisions, with the fields of an {@link Entry}. */
    public record State(
            Bytes value,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease) {}
}
