package dev.paxoskv.node.platform.scope;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A limit for something that clients share, such as connections or calls. Only a {@link Scope} can take from it. Thread-safe. */
public class Budget {

    private final LongSupplier limit;
    private final AtomicLong used = new AtomicLong();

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

    final boolean take(long amount) {
        if (used.addAndGet(amount) <= limit()) {
            return true;
        }
        giveBack(amount);
        return false;
    }

    final void giveBack(long amount) {
        used.addAndGet(-amount);
    }
}
