package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.memory.MemoryPlan;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A limit for memory that many requests share. Any thread. */
public class MemoryBudget {
    private final LongSupplier limit;
    private final AtomicLong taken = new AtomicLong();

    /** The limit for the requests that are arriving at a port of this node. */
    public MemoryBudget() {
        this(MemoryPlan.ofProcess()::requestBytes);
    }

    /** @param bytes the limit */
    public MemoryBudget(long bytes) {
        this(() -> bytes);
    }

    /** @param limit the limit in bytes, which can change at any time */
    MemoryBudget(LongSupplier limit) {
        this.limit = limit;
    }

    /** Takes memory. Returns false, and takes nothing, if there is not enough. */
    public boolean take(long bytes) {
        if (taken.addAndGet(bytes) <= limit.getAsLong()) {
            return true;
        }
        giveBack(bytes);
        return false;
    }

    /** The memory that is not taken. */
    public long left() {
        return limit.getAsLong() - taken.get();
    }

    /** Returns memory that was taken. */
    public void giveBack(long bytes) {
        taken.addAndGet(-bytes);
    }
}
