package dev.paxoskv.node.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** All events of a run in order, on request: as a hash, or also as text. */
public final class Trace {
    /** In place of a number of lines: only counts the events. This is faster, because they need no texts. */
    static final int COUNT = -1;

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final LongSupplier clock;
    private final int keep;
    private final Deque<String> lines = new ArrayDeque<>();
    private long hash = 17;
    private long events;

    Trace(LongSupplier clock, int keep) {
        this.clock = clock;
        this.keep = keep;
    }

    /** Records one event. */
    public void event(String actor, String what) {
        event(actor, () -> what);
    }

    /** Records one event. Only creates its text if it is needed. */
    public void event(String actor, Supplier<String> what) {
        events++;
        if (keep != COUNT) {
            record(actor, what.get());
        }
    }

    private void record(String actor, String what) {
        mix(clock.getAsLong());
        mix(actor);
        mix(what);
        if (keep > 0) {
            if (lines.size() == keep) {
                lines.removeFirst();
            }
            long now = clock.getAsLong();
            lines.addLast("%8d.%03d  %-2s %s".formatted(now / World.TICK, now % World.TICK, actor, what));
        }
    }

    private void mix(String text) {
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * MULTIPLIER;
        }
        mix(text.length());
    }

    private void mix(long value) {
        hash = (hash ^ value) * MULTIPLIER;
        hash ^= hash >>> 29;
    }

    /** The hash of all events so far, unless they are only counted. Equal runs have equal hashes. */
    public long hash() {
        return hash;
    }

    /** The number of events so far. */
    public long events() {
        return events;
    }

    /** The last events as text, up to the limit. */
    public List<String> lines() {
        return List.copyOf(lines);
    }
}
