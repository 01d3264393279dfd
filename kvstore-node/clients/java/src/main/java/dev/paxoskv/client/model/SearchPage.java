package dev.paxoskv.client.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The matches in one part of the keys. A page may be empty although more follow.
 *
 * @param examined the number of keys in this part
 * @param cursor requests the next page; null on the last one
 */
public record SearchPage(
        long revision,
        int examined,
        List<Match> items,
        @Nullable String cursor) {
    /**
     * A key that matches, with the metadata of an {@link Entry}.
     *
     * @param size the bytes of its value
     * @param excerpt the text around the match, if that is in the value
     */
    public record Match(
            Bytes key,
            int size,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease,
            @Nullable String excerpt) {}
}
