package dev.paxoskv.client.internal.wire;

import dev.paxoskv.client.model.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of a list, in the order of the keys.
 *
 * @param revision the revision that all pages of the list show
 * @param cursor requests the next page; null on the last one
 */
public record KeyPage(
        long revision, List<Entry> items, @Nullable String cursor) {}
