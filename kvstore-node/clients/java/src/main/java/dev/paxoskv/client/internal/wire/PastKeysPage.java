package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answer of {@code GET /history/keys}: some keys as they were at a revision. */
public record PastKeysPage(
        long revision, List<Item> items, @Nullable String cursor) {
    public record Item(@JsonUnwrapped Entry entry, boolean erased) {}
}
