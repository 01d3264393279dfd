package dev.paxoskv.node.platform.scope;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Owns what a connection, a call or a step of a call uses, and releases it exactly once when it ends. Scopes form a tree, whose
 * root is a connection. A scope ends with its parent, or earlier, and the parent then forgets it.
 *
 * <p>Work on other threads can outlive its call, and needs no check for that: an ended scope takes nothing from a budget, and
 * releases at once what it is given.
 *
 * <p>Thread-safe. Releases run on the thread that ends the scope, without a lock, the newest first.
 */
public final class Scope {
    private static final Logger LOG = Logger.getLogger(Scope.class);

    /** One lock guards a whole tree. Mostly the event loop of the connection takes it. */
    private final Object lock;

    private final @Nullable Scope parent;

    /** Forgotten at the end, so that a reference to an ended scope keeps no request in memory. */
    private Runnable release;

    // The children are linked to each other, so that a call needs no collection.
    private @Nullable Scope newestChild;
    private @Nullable Scope older;
    private @Nullable Scope newer;
    private @Nullable Share shares;
    private volatile boolean ended;

    /** What a scope has taken from one budget. */
    private static final class Share {
        final Budget budget;
        final @Nullable Share next;

        long amount;

        Share(Budget budget, @Nullable Share next) {
            this.budget = budget;
            this.next = next;
        }
    }

    /** Creates a root. */
    public Scope() {
        this(new Object(), null, () -> {});
    }

    private Scope(Object lock, @Nullable Scope parent, Runnable release) {
        this.lock = lock;
        this.parent = parent;
        this.release = release;
    }

    /** Returns a scope that ends with this one at the latest. */
    public Scope child() {
        return onEnd(() -> {});
    }

    /** Returns a child that runs {@code action} when it ends, after its own children have ended. */
    public Scope onEnd(Runnable action) {
        Scope child = new Scope(lock, this, action);
        synchronized (lock) {
            if (!ended) {
                child.older = newestChild;
                if (newestChild != null) {
                    newestChild.newer = child;
                }
                newestChild = child;
                return child;
            }
        }
        child.end();
        return child;
    }

    /** Runs a task after a delay, unless the returned child has ended by then. */
    public Scope schedule(ScheduledExecutorService executor, Duration delay, Runnable task) {
        Scope timer = child();
        Runnable due = () -> {
            if (timer.end()) {
                task.run();
            }
        };
        Future<?> scheduled = executor.schedule(due, delay.toNanos(), TimeUnit.NANOSECONDS);
        timer.onEnd(() -> scheduled.cancel(false));
        return timer;
    }

    /** Takes from a budget until this scope ends. Returns false, and takes nothing, if it has ended or too little is left. */
    public boolean take(Budget budget, long amount) {
        synchronized (lock) {
            if (ended || !budget.take(amount)) {
                return false;
            }
            Share share = shareOf(budget);
            if (share == null) {
                share = new Share(budget, shares);
                shares = share;
            }
            share.amount += amount;
            return true;
        }
    }

    /** Gives back early, but never more than this scope holds. */
    public void giveBack(Budget budget, long amount) {
        synchronized (lock) {
            Share share = shareOf(budget);
            if (share != null) {
                long returned = Math.min(amount, share.amount);
                share.amount -= returned;
                budget.giveBack(returned);
            }
        }
    }

    private @Nullable Share shareOf(Budget budget) {
        Share share = shares;
        while (share != null && !share.budget.equals(budget)) {
            share = share.next;
        }
        return share;
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Releases everything, also if a release fails. Returns false if the scope had ended before. */
    public boolean end() {
        Scope child;
        synchronized (lock) {
            if (ended) {
                return false;
            }
            ended = true;
            leaveParent();
            for (Share share = shares; share != null; share = share.next) {
                share.budget.giveBack(share.amount);
            }
            shares = null;
            child = newestChild;
        }
        while (child != null) {
            child.end();
            synchronized (lock) {
                child = newestChild;
            }
        }
        Runnable action = release;
        release = () -> {};
        try {
            action.run();
        } catch (RuntimeException defect) {
            LOG.error("Internal error at the end of a call or a connection", defect);
        }
        return true;
    }

    private void leaveParent() {
        if (older != null) {
            older.newer = newer;
        }
        if (newer != null) {
            newer.older = older;
        } else if (parent != null && equals(parent.newestChild)) {
            parent.newestChild = older;
        }
        older = null;
        newer = null;
    }
}
