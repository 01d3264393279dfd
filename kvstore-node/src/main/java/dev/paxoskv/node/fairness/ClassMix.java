package dev.paxoskv.node.fairness;

import org.jspecify.annotations.Nullable;

/**
 * Remembers which sources have lately sent requests of several classes. Its size is fixed: sources that share a slot count as
 * one, so it can only err towards "several".
 */
public final class ClassMix {
    /** Longer than the usual interval of heartbeats, such as the 10 seconds of a kubelet. */
    private static final long MEMORY_NANOS = 30_000_000_000L;

    private static final int SLOTS = 4096;

    private final @Nullable Seen[] slots = new Seen[SLOTS];

    /** @param other when the last request of another class ended */
    private record Seen(String name, long last, long other) {}

    /** Notes a request of the class with this name. */
    public void saw(int source, String name, long now) {
        int slot = Math.floorMod(source, SLOTS);
        Seen before = slots[slot];
        if (before == null) {
            slots[slot] = new Seen(name, now, now - MEMORY_NANOS);
        } else {
            slots[slot] = new Seen(name, now, before.name().equals(name) ? before.other() : before.last());
        }
    }

    public boolean hasSeveral(int source, long now) {
        Seen seen = slots[Math.floorMod(source, SLOTS)];
        return seen != null && now - seen.other() < MEMORY_NANOS;
    }
}
