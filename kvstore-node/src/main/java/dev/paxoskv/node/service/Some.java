package dev.paxoskv.node.service;

import java.util.List;
import java.util.function.ToIntFunction;

/** The start of a list, and whether there may be more. */
public record Some<T>(long revision, List<T> items, boolean more) {
    private static final int ENOUGH_BYTES = 1 << 20;

    /** The start of a list that fits into an answer. */
    static <T> List<T> fitting(List<T> all, int limit, ToIntFunction<T> size) {
        int count = 0;
        for (int bytes = 0; count < Math.min(limit, all.size()) && bytes < ENOUGH_BYTES; count++) {
            bytes += size.applyAsInt(all.get(count));
        }
        return all.subList(0, count);
    }
}
