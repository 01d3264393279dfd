package dev.paxoskv.node.data.storage.versions;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Knows which published views may still be read, and so which old versions compaction must keep.
 *
 * <p>A view can be read while it is the newest one, for {@link #LIFE_NANOS} after that, and as long as a reader uses it.
 * Views are published thousands of times per second, so those of a short time share a group. One thread publishes; views are
 * entered and left on any thread.
 */
final class OpenViews {
    /** A request that has a view reads it within this time, or fails with a retryable error. */
    static final long LIFE_NANOS = 10_000_000_000L;

    /** The life of a view from before a compaction, while the memory for the versions that it keeps is scarce. */
    static final long SHORT_LIFE_NANOS = 1_000_000_000L;

    private static final long GROUP_NANOS = 1_000_000_000L;
    private static final int LEAST_SWEPT = 64;

    private final LongSupplier nanoTime;
    private final ArrayDeque<Group> superseded = new ArrayDeque<>();
    private Group newest;
    private int sweepAt = LEAST_SWEPT;
    private BooleanSupplier isScarce = () -> false;

    /** Creates an empty collection. */
    OpenViews(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.newest = new Group(0, nanoTime.getAsLong());
    }

    /** Lets the views that delay a compaction expire after {@link #SHORT_LIFE_NANOS}, while a condition holds. */
    void shortenLifeWhile(BooleanSupplier condition) {
        isScarce = condition;
    }

    /**
     * Returns the group for a view that is published now.
     *
     * @param horizon the {@linkplain Compaction#limit limit} for the lowest revision that can be read in the view
     */
    Group publish(long horizon) {
        long now = nanoTime.getAsLong();
        if (newest.horizon != horizon || now - newest.begun >= GROUP_NANOS) {
            supersede(now);
            newest = new Group(horizon, now);
        }
        return newest;
    }

    private void supersede(long now) {
        newest.supersededAt = now;
        if (superseded.size() >= sweepAt) { // those behind a group that a reader holds
            superseded.removeIf(group -> hasEnded(group, now));
            sweepAt = Math.max(LEAST_SWEPT, 2 * superseded.size());
        }
        superseded.addLast(newest);
    }

    /** No more views will be published: all of them expire. */
    void retire() {
        supersede(nanoTime.getAsLong());
    }

    /** Whether a view may still be read, after {@link #retire()}. */
    boolean areOpen() {
        removeExpired();
        return !superseded.isEmpty();
    }

    /** The limit up to which compaction may remove superseded versions. */
    long horizon() {
        removeExpired();
        return superseded.isEmpty() ? newest.horizon : superseded.getFirst().horizon;
    }

    private void removeExpired() {
        long now = nanoTime.getAsLong();
        while (!superseded.isEmpty() && hasEnded(superseded.getFirst(), now)) {
            superseded.removeFirst();
        }
    }

    private boolean hasEnded(Group group, long now) {
        boolean hurries = group.horizon < newest.horizon && isScarce.getAsBoolean();
        return group.hasEnded(now, hurries ? SHORT_LIFE_NANOS : LIFE_NANOS);
    }

    /** Views that expire together. */
    static final class Group {
        private static final int EXPIRED = 1 << 30;

        private final long horizon;
        private final long begun;
        private long supersededAt;

        /** The number of readers, plus {@link #EXPIRED} once the lifetime is over. The group ends with its last reader. */
        private final AtomicInteger readers = new AtomicInteger();

        private Group(long horizon, long begun) {
            this.horizon = horizon;
            this.begun = begun;
        }

        boolean enter() {
            int before = readers.getAndUpdate(count -> count == EXPIRED ? count : count + 1);
            return before != EXPIRED;
        }

        void exit() {
            int before = readers.getAndDecrement();
            assert (before & ~EXPIRED) > 0 : "a view is released twice";
        }

        private boolean hasEnded(long now, long lifeNanos) {
            return readers.get() == EXPIRED
                    || (now - supersededAt >= lifeNanos && readers.updateAndGet(count -> count | EXPIRED) == EXPIRED);
        }
    }
}
