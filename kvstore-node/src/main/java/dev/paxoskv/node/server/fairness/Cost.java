package dev.paxoskv.node.server.fairness;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.FollowOperation.ApplyRevisions;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.TokenWrite;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cost of work, in bytes of keys and values that take about as long to process. Only the proportions matter.
 */
public final class Cost {
    /** A request or a message, without its keys and values. */
    public static final long REQUEST = 1024;

    /** An examined key, or an operation of a transaction. */
    public static final long KEY = 64;

    /** The most for a request that may pass a full window, or use the reserved lane. */
    public static final long SMALL = 8 << 10;

    /** Converts the time of a read whose keys cannot be counted. */
    public static final long NANOS_PER_BYTE = 8;

    /** A delete of millions of keys would otherwise cost its client the turns of minutes. */
    private static final long MOST_KEYS = 100_000;

    private static final byte[] NO_KEY = {};

    private Cost() {}

    /** The cost of a request with this number of bytes and of examined keys. */
    public static long of(long bytes, long keys) {
        return REQUEST + bytes + KEY * Math.min(keys, MOST_KEYS);
    }

    /** The size of the keys and values of an operation. */
    public static long bytes(Operation operation) {
        return switch (operation) {
            case SessionWrite attempt -> bytes(attempt.write());
            case Put put -> (long) put.key().length + put.value().length;
            case TokenWrite write -> (long) write.key().length + write.value().length;
            case Range range -> (long) range.key().length + range.rangeEnd().length;
            case DeleteRange delete -> (long) delete.key().length + delete.rangeEnd().length;
            case Txn txn -> {
                long bytes = bytes(txn.success()) + bytes(txn.failure());
                for (Compare compare : txn.compare()) {
                    bytes += KEY + compare.key().length + compare.rangeEnd().length + compare.value().length;
                }
                yield bytes;
            }
            case ApplyRevisions copy ->
                KEY * copy.leases().size()
                        + copy.changes().stream()
                                .mapToLong(change -> KEY + change.bytes())
                                .sum();
            case Operation _ -> 0;
        };
    }

    private static long bytes(List<TxnOperation> branch) {
        long bytes = 0;
        for (TxnOperation operation : branch) {
            bytes += KEY + bytes(operation);
        }
        return bytes;
    }

    /** Whether an operation names a range, so that only the index knows how many keys it examines. */
    public static boolean hasRange(Operation operation) {
        return switch (operation) {
            case Range range -> range.rangeEnd().length > 0;
            case DeleteRange delete -> delete.rangeEnd().length > 0;
            case Txn txn -> {
                boolean found = hasRange(txn.success()) || hasRange(txn.failure());
                for (Compare compare : txn.compare()) {
                    found |= compare.rangeEnd().length > 0;
                }
                yield found;
            }
            case Operation _ -> false;
        };
    }

    private static boolean hasRange(List<TxnOperation> branch) {
        for (TxnOperation operation : branch) {
            if (hasRange(operation)) {
                return true;
            }
        }
        return false;
    }

    /** The key that selects the class of an operation; empty if it has none. */
    public static byte[] firstKey(@Nullable Operation operation) {
        return switch (operation) {
            case null -> NO_KEY;
            case Put put -> put.key();
            case TokenWrite write -> write.key();
            case Range range -> range.key();
            case DeleteRange delete -> delete.key();
            case Txn txn
            when !txn.compare().isEmpty() -> txn.compare().getFirst().key();
            case Txn txn when !txn.success().isEmpty() -> firstKey(txn.success().getFirst());
            case Operation _ -> NO_KEY;
        };
    }
}
