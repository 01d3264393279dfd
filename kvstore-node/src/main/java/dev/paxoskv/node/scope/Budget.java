package dev.paxoskv.node.scope;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A limit for something that clients share, such as bytes or calls. Only a {@link Scope} can take from it. Thread-safe. */
public class Budget {
    private static final long ALWAYS_LITTLE = 4 << 10;

    private final LongSupplier limit;
    private final AtomicLong used = new AtomicLong();
    private volatile boolean isCrowded;

    public Budget(long limit) {
        this(() -> limit);
    }

    /** @param limit can change at any time */
    public Budget(LongSupplier limit) {
        this.limit = limit;
    }

    public final long limit() {
        return limit.getAsLong();
    }

    public final long used() {
        return used.get();
    }

    /** Negative if the limit has fallen below what is used. */
    public final long left() {
        return limit() - used();
    }

    /**
     * The most that one connection may hold of some memory. The last eighth is for connections that hold little, so that a flood
     * is rejected before it has taken all.
     *
     * @param left what is free before the connection takes {@code amount}
     */
    public static long shareOfConnection(long limit, long left, long amount) {
        return left - amount >= limit / 8 ? Long.MAX_VALUE : Math.max(ALWAYS_LITTLE, left / 16);
    }

    /** Whether it has refused bytes, and more than half has been in use since then. */
    final boolean isCrowded() {
        return isCrowded;
    }

    final void refused() {
        isCrowded = used() > limit() / 2;
    }

    final boolean take(long amount) {
        if (used.addAndGet(amount) <= limit()) {
            return true;
        }
        giveBack(amount);
        return false;
    }

    final void giveBack(long amount) {
        long rest = used.addAndGet(-amount);
        if (isCrowded && rest <= limit() / 2) {
            isCrowded = false;
        }
    }
}
