package dev.paxoskv.node.aging;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The live bytes of each class before, between and after two equal halves of some work. A leak grows in both halves, unlike a
 * cache that fills once.
 */
record SteadyGrowth(Map<String, Long> before, Map<String, Long> between, Map<String, Long> after) {
    /** For the samples of requests and Netty's pools, which a short run does not fill. */
    private static final long SPARE_BYTES = 96 << 10;

    /** A large value, which enters and leaves the cache at random, beside the samples. */
    private static final long SPARE_ARRAY_BYTES = SPARE_BYTES + (128 << 10);

    /** For what grows with the time of a long run, such as the timeline. Any object is larger. */
    private static final long SPARE_BYTES_PER_CALL = 4;

    /** Returns the classes that have grown too much in both halves. */
    List<String> leaks(long callsOfHalf) {
        return after.keySet().stream()
                .filter(type -> inEachHalf(type)
                        > SPARE_BYTES_PER_CALL * callsOfHalf + (type.startsWith("[") ? SPARE_ARRAY_BYTES : SPARE_BYTES))
                .toList();
    }

    /** Describes the classes that have grown most. */
    List<String> largest() {
        return after.keySet().stream()
                .sorted(Comparator.comparingLong(this::inEachHalf).reversed())
                .limit(3)
                .map(type -> type + "=" + inEachHalf(type))
                .toList();
    }

    private long inEachHalf(String type) {
        long middle = between.getOrDefault(type, 0L);
        return Math.min(middle - before.getOrDefault(type, 0L), after.getOrDefault(type, 0L) - middle);
    }
}
