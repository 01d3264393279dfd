package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the answer of a write before its execution, from the index alone. */
final class ReturnedValues {
    /** The rest of a longer range is taken to be like these keys. */
    private static final int MOST_KEYS = 64;

    private static final long LARGE = 1 << 20;

    /** The limit for the answer of a write. */
    private static final long LARGEST = 12 << 20;

    private ReturnedValues() {}

    static long bytes(@Nullable ReadView state, Operation operation) {
        return switch (operation) {
            // writes that are ahead of it in the log can store a value like its own
            case Operation.Put put
            when put.prevKv() -> Math.max(put.value().length, stored(state, put.key(), new byte[0], 0, true));
            case Operation.DeleteRange delete
            when delete.prevKv() -> stored(state, delete.key(), delete.rangeEnd(), 0, true);
            case Operation.Range range
            when !range.countOnly() -> stored(state, range.key(), range.rangeEnd(), range.limit(), !range.keysOnly());
            case Operation.Txn txn -> Math.max(bytes(state, txn.success()), bytes(state, txn.failure()));
            case Operation _ -> 0;
        };
    }

    private static long bytes(@Nullable ReadView state, List<TxnOperation> branch) {
        long bytes = 0;
        for (TxnOperation operation : branch) {
            bytes += bytes(state, operation);
        }
        return bytes;
    }

    private static long stored(@Nullable ReadView state, byte[] key, byte[] rangeEnd, long limit, boolean values) {
        boolean isOpen = rangeEnd.length == 1 && rangeEnd[0] == 0;
        byte[] end = isOpen ? null : rangeEnd.length == 0 ? Keys.successor(key) : rangeEnd;
        if (state == null || !Keys.isBefore(key, end)) {
            return 0;
        }
        try (ReadView.Hold _ = state.hold()) {
            VersionCursor keys = state.cursor(key, end);
            long bytes = 0;
            long most = limit > 0 ? limit : Long.MAX_VALUE;
            for (int count = 0; count < most && keys.next(); count++) {
                if (count == MOST_KEYS) {
                    long all = state.examinedKeys(Operation.Range.of(key, rangeEnd))
                            .orElse(count);
                    return Math.clamp(bytes / count * Math.min(all, most), values ? LARGE : 0, LARGEST);
                }
                bytes += Cost.KEY + keys.key().length + (values ? keys.info().valueBytes() : 0);
            }
            return bytes;
        } catch (ReadView.ExpiredException | DamagedStateException unreadable) {
            return 0;
        }
    }
}
