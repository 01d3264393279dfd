package dev.paxoskv.node.server.service;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToIntFunction;

/** The start of a list, and whether there may be more. */
public record Some<T>(long revision, List<T> items, boolean more) {
    static final int ENOUGH_BYTES = 1 << 20;

    /** Takes the start of a list that fits into an answer. */
    static <T> List<T> fitting(Iterator<T> all, int limit, ToIntFunction<T> size) {
        List<T> start = new ArrayList<>();
        int bytes = 0;
        while (start.size() < limit && bytes < ENOUGH_BYTES && all.hasNext()) {
            start.add(all.next());
            bytes += size.applyAsInt(start.getLast());
        }
        return start;
    }
}
