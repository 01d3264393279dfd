package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.StateView;
import java.util.List;

/** Estimates the number of keys that an operation examines, from the index alone. */
final class ReadCost {
    /** Each range costs a search in the index, so a transaction with more parts is not estimated. */
    private static final int MAX_PARTS = 16;

    static final long UNKNOWN = Integer.MAX_VALUE;

    private ReadCost() {}

    static long keys(StateView view, Operation read) {
        return switch (read) {
            case Range range -> keys(view, range);
            case Txn txn -> keys(view, txn);
            case Operation.DeleteRange delete -> count(view, delete.key(), delete.rangeEnd());
            case Operation.Put _ -> 1;
            default -> UNKNOWN;
        };
    }

    private static long keys(StateView view, Txn txn) {
        if (txn.compare().size() + txn.success().size() + txn.failure().size() > MAX_PARTS) {
            return UNKNOWN;
        }
        long keys = 0;
        for (Compare compare : txn.compare()) {
            keys += count(view, compare.key(), compare.rangeEnd());
        }
        return keys + Math.max(keys(view, txn.success()), keys(view, txn.failure()));
    }

    private static long keys(StateView view, List<TxnOperation> branch) {
        return branch.stream()
                .mapToLong(operation -> operation instanceof Txn ? UNKNOWN : keys(view, operation))
                .sum();
    }

    private static long keys(StateView view, Range range) {
        if (range.revision() > 0 && !KeyRange.isSingle(range.rangeEnd())) {
            return UNKNOWN; // the keys of that revision may be deleted by now
        }
        long count = count(view, range.key(), range.rangeEnd());
        return count == UNKNOWN ? UNKNOWN : Math.min(count, RangeReader.mostExamined(range)); // a page has a count too
    }

    private static long count(StateView view, byte[] key, byte[] rangeEnd) {
        return KeyRange.isSingle(rangeEnd)
                ? 1
                : view.quickCount(key, KeyRange.of(key, rangeEnd).to()).orElse(UNKNOWN);
    }
}
