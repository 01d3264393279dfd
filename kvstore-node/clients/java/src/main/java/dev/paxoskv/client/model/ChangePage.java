package dev.paxoskv.client.model;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.NUMBER;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the changes in a period, the oldest first.
 *
 * @param fromRevision the changes of this page are after this revision
 * @param revision the last revision of the period
 * @param authors the same changes, counted by author, if the request has asked for that instead of the items
 * @param cursor requests the next page; null on the last one
 */
public record ChangePage(
        long fromRevision,
        long revision,
        List<Item> items,
        List<Tally> authors,
        @Nullable String cursor) {

    /**
     * A change of a key.
     *
     * @param type {@code "put"} or {@code "delete"}
     */
    public record Item(
            String type, Bytes key, @JsonUnwrapped RevisionInfo origin) {}

    /** The number of the changes of one author, with the first and the last of them. */
    public record Tally(
            @JsonFormat(shape = NUMBER) long puts,
            @JsonFormat(shape = NUMBER) long deletes,
            RevisionInfo first,
            RevisionInfo last) {}
}
