package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.paxos.model.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The chosen entries between the core and the applier, in slot order. Its size is limited: entries that do not fit are only
 * counted, and the applier reads them from the log.
 */
public final class ChosenQueue {
    /** The memory that a queued entry uses in addition to its value. */
    private static final int ENTRY_BYTES = 64;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final long maxBytes;
    private List<Chosen> entries = new ArrayList<>();
    private long bytes;
    private long lastQueued;
    private long chosenUpTo;
    private boolean woken;

    /**
     * Creates an empty queue.
     *
     * @param maxBytes the maximum size of the entries
     * @param chosenUpTo the last slot that is already chosen, and in the log
     */
    public ChosenQueue(long maxBytes, long chosenUpTo) {
        this.maxBytes = maxBytes;
        this.chosenUpTo = chosenUpTo;
        this.lastQueued = chosenUpTo;
    }

    /** Adds entries of consecutive slots. The first follows the last one added. */
    public void add(List<Chosen> chosen) {
        lock.lock();
        try {
            for (Chosen entry : chosen) {
                chosenUpTo = Math.max(chosenUpTo, entry.slot()); // an installed state may already contain it
                boolean gapless = entries.isEmpty() || lastQueued == entry.slot() - 1;
                if (gapless && bytes < maxBytes) {
                    entries.add(entry);
                    bytes += entry.entry().size() + ENTRY_BYTES;
                    lastQueued = entry.slot();
                }
            }
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Another state was installed; removes the entries that it contains. */
    public void installed(long slot) {
        lock.lock();
        try {
            chosenUpTo = Math.max(chosenUpTo, slot);
            entries.removeIf(entry -> entry.slot() <= slot);
            bytes = entries.stream()
                    .mapToLong(entry -> entry.entry().size() + ENTRY_BYTES)
                    .sum();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the taker, whether or not anything is queued. */
    public void wake() {
        lock.lock();
        try {
            woken = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes all queued entries; waits if everything chosen is applied.
     *
     * @param applied the last applied slot
     * @param nanos the maximum time to wait
     */
    public Taken take(long applied, long nanos) {
        lock.lock();
        try {
            long end = System.nanoTime() + nanos;
            while (chosenUpTo <= applied && !woken && end - System.nanoTime() > 0) {
                changed.awaitNanos(end - System.nanoTime());
            }
            woken = false;
            Taken taken = new Taken(entries, chosenUpTo);
            entries = new ArrayList<>();
            bytes = 0;
            return taken;
        } catch (InterruptedException ignored) {
            // clear the interrupt, because the applier may use a file next
            return new Taken(List.of(), applied);
        } finally {
            lock.unlock();
        }
    }

    /**
     * A chosen entry.
     *
     * @param slot its slot
     * @param entry its value
     */
    public record Chosen(long slot, Entry entry) {}

    /**
     * The result of a call.
     *
     * @param entries entries of consecutive slots; if the first one is after the slot that the applier needs, the log has
     *     the rest
     * @param chosenUpTo the last chosen slot
     */
    public record Taken(List<Chosen> entries, long chosenUpTo) {}
}
