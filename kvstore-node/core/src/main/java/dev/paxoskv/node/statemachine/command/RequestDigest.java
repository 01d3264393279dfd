package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.store.StateHash;

/**
 * Hashes a write, to tell its retry from another request with the same {@link RequestId}. It detects mistakes, and no permission
 * depends on it. A retry may reach a member of another release, so the hash of a request must never change.
 */
public final class RequestDigest {
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int RANGE = 3;
    private static final int TXN = 4;
    private static final int TOKEN = 5;

    private RequestDigest() {}

    /** Returns the hash of an operation that a {@link Operation.SessionWrite} can contain. The caller may add to it. */
    public static StateHash of(Operation write) {
        StateHash hash = new StateHash(0);
        return write instanceof TokenWrite(byte[] key, byte[] value, long token)
                ? hash.add(TOKEN).add(key).add(value).add(token)
                : add(hash, (TxnOperation) write);
    }

    private static StateHash add(StateHash hash, TxnOperation operation) {
        return switch (operation) {
            case Put put ->
                hash.add(PUT)
                        .add(put.key())
                        .add(put.value())
                        .add(put.lease())
                        .add(bit(put.prevKv()))
                        .add(bit(put.ignoreValue()))
                        .add(bit(put.ignoreLease()));
            case DeleteRange delete ->
                hash.add(DELETE).add(delete.key()).add(delete.rangeEnd()).add(bit(delete.prevKv()));
            case Range range -> addRange(hash.add(RANGE), range);
            case Txn txn -> addTxn(hash.add(TXN), txn);
        };
    }

    private static StateHash addRange(StateHash hash, Range range) {
        hash.add(range.key()).add(range.rangeEnd()).add(range.limit()).add(range.revision());
        hash.add(code(range.sortOrder())).add(code(range.sortTarget()));
        hash.add(bit(range.keysOnly())).add(bit(range.countOnly()));
        Operation.Bounds bounds = range.bounds();
        return hash.add(bounds.minMod())
                .add(bounds.maxMod())
                .add(bounds.minCreate())
                .add(bounds.maxCreate());
    }

    private static StateHash addTxn(StateHash hash, Txn txn) {
        hash.add(txn.compare().size())
                .add(txn.success().size())
                .add(txn.failure().size());
        for (Compare compare : txn.compare()) {
            hash.add(compare.key()).add(compare.rangeEnd()).add(compare.value()).add(compare.number());
            hash.add(code(compare.target())).add(code(compare.result()));
        }
        txn.success().forEach(each -> add(hash, each));
        txn.failure().forEach(each -> add(hash, each));
        return hash;
    }

    private static long bit(boolean flag) {
        return flag ? 1 : 0;
    }

    private static long code(Enum<?> constant) {
        return constant.name().hashCode();
    }
}
