package dev.paxoskv.node.revert;

import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes the steps of a revert in their order, in transactions of many keys. Used by one thread.
 *
 * <ul>
 *   <li>Each write is conditional on the revision that the plan saw. A transaction that fails is halved, until the keys
 *       that changed are found. Those are left alone.
 *   <li>A key that already has its old value counts as reverted. So a transaction can be repeated if its answer is lost.
 * </ul>
 *
 * <p>Callers add the steps that {@linkplain Step#grows grow} last. So a quota that admits the result admits each step.
 */
public final class Batches {
    private static final int MAX_KEYS = Limits.DEFAULT.maxTxnOperations();
    /** Of a transaction. A larger step gets one of its own. */
    private static final int MAX_BYTES = 1 << 20;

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
        TOO_LARGE
    }

    /** Learns the outcome of each step, in their order. */
    public interface Listener {
        void reverted(int keys);

        void left(byte[] key, Reason reason);
    }

    private final Store store;
    private final Listener listener;
    private final List<Step> batch = new ArrayList<>();
    private int bytes;

    Batches(Store store, Listener listener) {
        this.store = store;
        this.listener = listener;
    }

    void add(Step step) {
        if (batch.size() == MAX_KEYS || bytes + step.size() > MAX_BYTES) {
            flush();
        }
        batch.add(step);
        bytes += step.size();
    }

    void flush() {
        if (!batch.isEmpty()) {
            write(List.copyOf(batch));
        }
        batch.clear();
        bytes = 0;
    }

    private void write(List<Step> steps) {
        Step first = steps.getFirst();
        Reason rejection = attempt(steps);
        if (rejection == null) {
            listener.reverted(steps.size());
        } else if (steps.size() > 1) {
            write(steps.subList(0, steps.size() / 2));
            write(steps.subList(steps.size() / 2, steps.size()));
        } else if (rejection == Reason.CHANGED && first.isReachedBy(store.read(first.key()))) {
            listener.reverted(1);
        } else {
            listener.left(first.key(), rejection);
        }
    }

    private @Nullable Reason attempt(List<Step> steps) {
        try {
            return store.write(steps) ? null : Reason.CHANGED;
        } catch (TooLargeException _) {
            return Reason.TOO_LARGE;
        }
    }
}
