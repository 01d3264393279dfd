package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.StateView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction whose branch is already selected, and so are those of nested transactions. All conditions see the state
 * before the transaction, so the plan is created and checked before anything is executed.
 *
 * @param succeeded whether the conditions held
 * @param branch the operations to execute
 * @param inner the plans of the transactions in the branch, in order
 */
record TxnPlan(boolean succeeded, List<TxnOperation> branch, List<TxnPlan> inner) {

    /** Executes the operations of a plan that are not transactions. */
    interface Executor {

        Reply put(Put put);

        Reply delete(DeleteRange delete);

        Reply range(Range range);

        /** The revision that the store has reached. */
        long revision();
    }

    /** Returns the plan of a transaction, or null if its conditions examine too many keys or bytes. */
    static @Nullable TxnPlan of(StateView view, Txn txn, CommandBudget budget) {
        Conditions conditions = new Conditions(view, budget);
        TxnPlan plan = of(conditions, txn);
        return conditions.exhausted() ? null : plan;
    }

    private static TxnPlan of(Conditions conditions, Txn txn) {
        boolean succeeded = conditions.hold(txn.compare());
        List<TxnOperation> branch = succeeded ? txn.success() : txn.failure();
        List<TxnPlan> inner = new ArrayList<>(0);
        for (TxnOperation operation : branch) {
            if (operation instanceof Txn nested) {
                inner.add(of(conditions, nested));
            }
        }
        return new TxnPlan(succeeded, branch, inner);
    }

    /** Returns the error of the selected puts, for the state before the transaction; null if there is none. */
    @Nullable ErrorCode checkPuts(StateView view, LeaseTable leases) {
        int next = 0;
        for (TxnOperation operation : branch) {
            ErrorCode error = switch (operation) {
                case Put put -> PutRules.check(put, put.keepsSomething() ? view.info(put.key()) : null, leases);
                case Txn _ -> inner.get(next++).checkPuts(view, leases);
                case DeleteRange _, Range _ -> null;
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** Returns the error of the revisions of the selected ranges; null if there is none. */
    @Nullable ErrorCode checkRanges(long revision, long compactRevision) {
        int next = 0;
        for (TxnOperation operation : branch) {
            ErrorCode error = switch (operation) {
                case Range range -> RangeReader.checkRevision(range.revision(), revision, compactRevision);
                case Txn _ -> inner.get(next++).checkRanges(revision, compactRevision);
                case Put _, DeleteRange _ -> null;
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /** Executes the branch. Returns a {@link Reply.TxnReply}, or the {@link Reply.Failure} of the operation that failed. */
    Reply run(Executor executor) {
        List<Reply> responses = new ArrayList<>(branch.size());
        int next = 0;
        for (TxnOperation operation : branch) {
            Reply reply = switch (operation) {
                case Put put -> executor.put(put);
                case DeleteRange delete -> executor.delete(delete);
                case Range range -> executor.range(range);
                case Txn _ -> inner.get(next++).run(executor);
            };
            if (reply instanceof Reply.Failure) {
                return reply;
            }
            responses.add(reply);
        }
        return new Reply.TxnReply(executor.revision(), succeeded, responses);
    }
}
