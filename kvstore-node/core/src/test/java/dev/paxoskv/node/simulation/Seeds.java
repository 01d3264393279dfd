package dev.paxoskv.node.simulation;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.LongStream;

/**
 * The seeds that a test runs: the same ones in every build, and in the full {@link Tier} also new ones every day. The
 * properties {@code NAME.from} and {@code NAME.seeds} select others instead.
 */
public final class Seeds {
    private static final long PER_DAY = 1_000_000;

    private Seeds() {}

    /** The first of the new seeds. Only the full tier depends on the date; the CI tier has those of one fixed day. */
    public static long firstNew() {
        return (Tier.isFull() ? LocalDate.now(ZoneOffset.UTC).toEpochDay() : 1) * PER_DAY;
    }

    /**
     * The seeds of a test, ascending.
     *
     * @param name the prefix of its properties
     * @param fixed how many seeds are the same in every build, from 1 on
     * @param added how many new seeds the full tier adds
     */
    public static LongStream of(String name, int fixed, int added) {
        Long from = Long.getLong(name + ".from");
        Long count = Long.getLong(name + ".seeds");
        if (from != null || count != null) {
            long first = from == null ? 1 : from;
            return LongStream.range(first, first + (count == null ? fixed + added : count));
        }
        if (!Tier.isFull()) {
            return LongStream.rangeClosed(1, fixed);
        }
        long first = firstNew();
        System.out.printf("%s: seeds 1 to %d, and for today %d to %d%n", name, fixed, first, first + added - 1);
        return LongStream.concat(LongStream.rangeClosed(1, fixed), LongStream.range(first, first + added));
    }
}
