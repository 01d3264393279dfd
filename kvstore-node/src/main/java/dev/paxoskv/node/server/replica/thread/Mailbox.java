package dev.paxoskv.node.server.replica.thread;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A queue for one thread: any thread adds items, and the owner takes all of them at once.
 *
 * <p>While the owner waits, a sender can {@linkplain #borrow borrow} the mailbox and do the owner's work, which costs less than
 * waking it. The owner stays in {@link #take} until it has the mailbox back, so only one thread works at a time, and each sees
 * what the one before has written.
 *
 * @param <T> the type of the items
 */
public final class Mailbox<T> {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition filled = lock.newCondition();
    private final int capacity;
    private List<T> items = new ArrayList<>();
    private boolean ownerWaits;
    private long ownerWaitsUntil;
    private boolean lent;
    private boolean woken;
    private boolean closed;

    /**
     * Creates an empty mailbox.
     *
     * @param capacity the maximum number of items that {@link #offer} accepts
     */
    public Mailbox(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an item unless the mailbox is full or closed. */
    public boolean offer(T item) {
        lock.lock();
        try {
            if (closed || items.size() >= capacity) {
                return false;
            }
            add(item);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds an item even if the mailbox is full; for senders that have their own limit. A closed mailbox drops it and returns
     * false.
     */
    public boolean put(T item) {
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            add(item);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds an item even if the mailbox is full, without waking the owner. Use it if the caller is the owner, or adds another
     * item or calls {@link #borrow} or {@link #wake} later.
     */
    public void putQuietly(T item) {
        lock.lock();
        try {
            if (!closed) {
                items.add(item);
            }
        } finally {
            lock.unlock();
        }
    }

    /** The same, unless the mailbox is full. */
    public void offerQuietly(T item) {
        lock.lock();
        try {
            if (items.size() < capacity) {
                putQuietly(item);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes all items in place of the waiting owner. If there are any, the caller must call {@link #giveBack} after its work.
     * There are none if another thread is at work, and then that one or the owner takes them.
     */
    public List<T> borrow() {
        lock.lock();
        try {
            if (!ownerWaits || lent || items.isEmpty()) {
                return List.of();
            }
            lent = true;
            return takeItems();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends a loan, and wakes the owner if it has work.
     *
     * @param due when the owner must work again even without items, as a value of {@link System#nanoTime}
     */
    public void giveBack(long due) {
        lock.lock();
        try {
            lent = false;
            woken |= due - ownerWaitsUntil < 0;
            if (woken || !items.isEmpty()) {
                signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Closes the mailbox, and returns the remaining items. */
    public List<T> close() {
        lock.lock();
        try {
            closed = true;
            List<T> left = items;
            items = new ArrayList<>();
            return left;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the current or the next wait of the owner, also without an item. */
    public void wake() {
        lock.lock();
        try {
            woken = true;
            signal();
        } finally {
            lock.unlock();
        }
    }

    private void add(T item) {
        items.add(item);
        signal();
    }

    private void signal() {
        if (ownerWaits && !lent) {
            ownerWaits = false;
            filled.signal();
        }
    }

    /**
     * Takes all items in order; waits if there are none.
     *
     * @param nanos the maximum time to wait; the result may be empty then, and after {@link #wake}
     */
    public List<T> take(long nanos) {
        return takeBy(System.nanoTime() + nanos);
    }

    /** The same with the end of the wait as a value of {@link System#nanoTime}. */
    public List<T> takeBy(long end) {
        lock.lock();
        try {
            ownerWaitsUntil = end;
            awaitWork(end);
            while (lent) {
                woken = true;
                filled.awaitUninterruptibly();
            }
            ownerWaits = false;
            woken = false;
            return takeItems();
        } finally {
            lock.unlock();
        }
    }

    private void awaitWork(long end) {
        try {
            while (items.isEmpty() && !woken && end - System.nanoTime() > 0) {
                ownerWaits = true;
                filled.awaitNanos(end - System.nanoTime());
            }
        } catch (InterruptedException ignored) {
            // clear the interrupt, because the owner may use a file next
        }
    }

    private List<T> takeItems() {
        List<T> taken = items;
        items = new ArrayList<>(Math.min(taken.size(), 64));
        return taken;
    }
}
