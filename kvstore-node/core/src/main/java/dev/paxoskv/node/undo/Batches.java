package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Executes the steps of a revert in their order, in transactions of many keys. Used by one thread.
 *
 * <ul>
 *   <li>Each write is conditional on the revision that the plan saw. A transaction that fails is repeated without the keys
 *       that changed. Those are left alone.
 *   <li>Only a transaction that the cluster rejects for its size is divided.
 *   <li>A key that already has its old value counts as reverted. So a transaction can be repeated if its answer is lost.
 * </ul>
 *
 * <p>Callers whose steps need no other order add those that {@linkplain Step#grows grow} last. So a quota that admits the
 * result admits each step.
 */
public final class Batches {
    /** A key that comes and goes can fail a transaction, and look unchanged afterwards. */
    private static final int UNEXPLAINED_FAILURES = 8;

    /** The store to revert. An exception ends the revert, which can then be resumed. */
    public interface Store {
        /**
         * Executes all steps if each key still has its {@link Step#seenRevision()}, else none; returns which.
         *
         * @throws TooLargeException if the cluster does not admit such a transaction
         */
        boolean write(List<Step> steps);

        /** Reads a key linearizably; null if it does not exist. */
        @Nullable KeyValue read(byte[] key);

        /** The following writes belong to this stage of an ordered plan. All earlier ones are finished. */
        default void begin(int stage) {}
    }

    /** A transaction exceeds the limits for requests, which only the cluster knows. */
    public static final class TooLargeException extends RuntimeException {
        public TooLargeException() {
            super(null, null, false, false);
        }
    }

    /** Why a key was left alone. */
    public enum Reason {
        /** It changed after the plan, or after the revision that is undone. */
        CHANGED,
        /** Its value and a condition on it do not fit into one request. */
        TOO_LARGE,
        /** Its old value is erased. */
        ERASED
    }

    /** Learns the outcome of each step, in their order. */
    public interface Listener {
        void reverted(int keys);

        void left(byte[] key, Reason reason);

        /** A transaction is about to be divided, because the cluster admits less than the default. */
        default void divides() {}
    }

    private final Store store;
    private final Listener listener;
    private final List<Step> batch = new ArrayList<>();
    private final PlanSize reserved;
    private PlanSize size;

    public Batches(Store store, Listener listener) {
        this(store, listener, PlanSize.EMPTY);
    }

    /** @param reserved the room for the conditions that the store adds to each transaction */
    public Batches(Store store, Listener listener, PlanSize reserved) {
        this.store = store;
        this.listener = listener;
        this.reserved = reserved;
        size = reserved;
    }

    public void add(Step step) {
        if (!size.plus(step).isOneTransaction()) {
            flush();
        }
        batch.add(step);
        size = size.plus(step);
    }

    public void flush() {
        if (!batch.isEmpty()) {
            write(List.copyOf(batch));
        }
        batch.clear();
        size = reserved;
    }

    private void write(List<Step> steps) {
        if (writeAtOnce(steps)) {
            return;
        }
        if (steps.size() == 1) {
            listener.left(steps.getFirst().key(), Reason.TOO_LARGE);
        } else {
            listener.divides();
            write(steps.subList(0, steps.size() / 2));
            write(steps.subList(steps.size() / 2, steps.size()));
        }
    }

    /** Executes steps in at most one revision. Returns false, and has written nothing, if they are too large for that. */
    boolean writeAtOnce(List<Step> steps) {
        Set<Step> changed = new HashSet<>();
        List<Step> open = steps;
        try {
            for (int unexplained = 0; !open.isEmpty() && !store.write(open); ) {
                List<Step> possible = stillPossible(open, changed);
                if (possible.size() == open.size() && ++unexplained == UNEXPLAINED_FAILURES) {
                    changed.addAll(open);
                    break;
                }
                open = possible;
            }
        } catch (TooLargeException _) {
            return false;
        }
        report(steps, changed);
        return true;
    }

    /** Of the other steps, it collects those whose key does not have its old value. */
    private List<Step> stillPossible(List<Step> steps, Set<Step> changed) {
        List<Step> possible = new ArrayList<>();
        for (Step step : steps) {
            KeyValue current = store.read(step.key());
            if (step.isPossibleFrom(current)) {
                possible.add(step);
            } else if (!step.isReachedBy(current)) {
                changed.add(step);
            }
        }
        return possible;
    }

    private void report(List<Step> steps, Set<Step> changed) {
        if (changed.isEmpty() && !steps.isEmpty()) {
            listener.reverted(steps.size());
            return;
        }
        for (Step step : steps) {
            if (changed.contains(step)) {
                listener.left(step.key(), Reason.CHANGED);
            } else {
                listener.reverted(1);
            }
        }
    }
}
