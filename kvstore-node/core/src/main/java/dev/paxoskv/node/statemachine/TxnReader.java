package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.CommandBudget;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.StateView;

/** Executes read-only transactions. */
final class TxnReader implements TxnPlan.Executor {

    private final StateView view;
    private final long revision;
    private final long compactRevision;
    private final CommandBudget budget;
    private final RangeReader ranges;

    TxnReader(StateView view, long revision, long compactRevision, CommandBudget budget) {
        this.view = view;
        this.revision = revision;
        this.compactRevision = compactRevision;
        this.budget = budget;
        ranges = new RangeReader(view, revision, compactRevision, budget);
    }

    Reply run(Txn txn) {
        TxnPlan plan = TxnPlan.of(view, txn, budget);
        if (plan == null) {
            return new Reply.Failure(ErrorCode.TOO_MANY_KEYS, revision);
        }
        ErrorCode error = plan.checkRanges(revision, compactRevision);
        return error == null ? plan.run(this) : new Reply.Failure(error, revision);
    }

    @Override
    public Reply range(Range range) {
        return ranges.read(range, true);
    }

    @Override
    public Reply put(Put put) {
        throw new IllegalArgumentException("a view is read-only");
    }

    @Override
    public Reply delete(DeleteRange delete) {
        throw new IllegalArgumentException("a view is read-only");
    }

    @Override
    public long revision() {
        return revision;
    }
}
