package dev.paxoskv.node.data.storage.mvstore.journal;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The journal positions of the log's entries, in memory: eight bytes for each slot.
 *
 * <p>Any thread may read. Writers must exclude each other.
 */
public final class LogIndex {
    /** There is no entry. The journal starts with a header, so no record has this position. */
    public static final long NONE = 0;

    /** The entry is in the map of an older version of PaxosKV, and not in the journal. */
    public static final long IN_MAP = -1;

    /** There is no further slot or position. */
    public static final long END = Long.MAX_VALUE;

    /** The number of slots in an array. */
    private static final int RUN = 1 << 10;

    private final ConcurrentSkipListMap<Long, AtomicLongArray> runs = new ConcurrentSkipListMap<>();

    /** Sets the position of a slot's entry, and returns the previous one. */
    public long put(long slot, long position) {
        return runs.computeIfAbsent(slot / RUN, first -> new AtomicLongArray(RUN))
                .getAndSet((int) (slot % RUN), position);
    }

    /** Returns the position of a slot's entry: {@link #NONE}, {@link #IN_MAP} or a journal position. */
    public long get(long slot) {
        AtomicLongArray run = runs.get(slot / RUN);
        return run == null ? NONE : run.get((int) (slot % RUN));
    }

    /** Returns the first slot with an entry from this one on, or {@link #END}. */
    public long next(long from) {
        for (Map.Entry<Long, AtomicLongArray> run : runs.tailMap(from / RUN).entrySet()) {
            long first = run.getKey() * RUN;
            for (int i = (int) Math.max(0, from - first); i < RUN; i++) {
                if (run.getValue().get(i) != NONE) {
                    return first + i;
                }
            }
        }
        return END;
    }

    /** Returns the last slot with an entry, or 0. */
    public long last() {
        for (Map.Entry<Long, AtomicLongArray> run : runs.descendingMap().entrySet()) {
            for (int i = RUN - 1; i >= 0; i--) {
                if (run.getValue().get(i) != NONE) {
                    return run.getKey() * RUN + i;
                }
            }
        }
        return 0;
    }

    /** Returns the lowest journal position of the entries from a slot on, or {@link #END}. */
    public long lowestPosition(long from) {
        long lowest = END;
        for (Map.Entry<Long, AtomicLongArray> run : runs.tailMap(from / RUN).entrySet()) {
            for (int i = (int) Math.max(0, from - run.getKey() * RUN); i < RUN; i++) {
                long position = run.getValue().get(i);
                if (position > NONE) {
                    lowest = Math.min(lowest, position);
                }
            }
        }
        return lowest;
    }

    /** Removes the entries up to a slot. */
    public void removeUpTo(long slot) {
        long kept = slot + 1;
        runs.headMap(kept / RUN).clear();
        AtomicLongArray partial = runs.get(kept / RUN);
        if (partial != null) {
            for (int i = 0; i < kept % RUN; i++) {
                partial.set(i, NONE);
            }
        }
    }

    /** Removes the entries before a journal position. */
    public void removeBefore(long position) {
        for (AtomicLongArray run : runs.values()) {
            for (int i = 0; i < RUN; i++) {
                if (run.get(i) > NONE && run.get(i) < position) {
                    run.set(i, NONE);
                }
            }
        }
    }
}
