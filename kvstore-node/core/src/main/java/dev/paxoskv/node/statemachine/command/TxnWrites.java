package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a list of operations may put and delete. Used to reject a transaction that could change a key twice, because
 * a key has one version per revision. Two branches of a transaction exclude each other. Deletes may overlap, because the
 * second finds nothing. etcd overlooks two cases that are duplicates here. One is a delete in a nested transaction that
 * follows another nested transaction with the put. The other is a delete without an end.
 */
final class TxnWrites {

    private final TreeSet<byte[]> puts = new TreeSet<>(Keys.ORDER);

    /** By their start. Ranges that touch are merged, so that a put is compared with only one. */
    private final TreeMap<byte[], KeyRange> deletes = new TreeMap<>(Keys.ORDER);

    private TxnWrites() {}

    /** Returns {@link ErrorCode#DUPLICATE_KEY} if the transaction could change a key twice, else null. */
    static @Nullable ErrorCode check(Txn txn) {
        boolean distinct = of(txn.success()) != null && of(txn.failure()) != null;
        return distinct ? null : ErrorCode.DUPLICATE_KEY;
    }

    /** Returns all possible writes of the operations; null if two of them could change the same key. */
    private static @Nullable TxnWrites of(List<TxnOperation> operations) {
        TxnWrites all = new TxnWrites();
        for (TxnOperation operation : operations) {
            boolean distinct = switch (operation) {
                case Put put -> all.addPut(put.key());
                case DeleteRange delete -> all.addDelete(KeyRange.of(delete.key(), delete.rangeEnd()));
                case Txn inner -> all.addAll(ofEither(inner));
                case Range _ -> true;
            };
            if (!distinct) {
                return null;
            }
        }
        return all;
    }

    private static @Nullable TxnWrites ofEither(Txn txn) {
        TxnWrites success = of(txn.success());
        TxnWrites failure = of(txn.failure());
        if (success == null || failure == null) {
            return null;
        }
        success.puts.addAll(failure.puts);
        failure.deletes.values().forEach(success::merge);
        return success;
    }

    private boolean addPut(byte[] key) {
        Map.Entry<byte[], KeyRange> delete = deletes.floorEntry(key);
        return (delete == null || !Keys.isBefore(key, delete.getValue().to())) && puts.add(key);
    }

    private boolean addDelete(KeyRange range) {
        merge(range);
        return !hasPutIn(range);
    }

    private boolean hasPutIn(KeyRange range) {
        byte[] firstPut = puts.ceiling(range.from());
        return firstPut != null && Keys.isBefore(firstPut, range.to());
    }

    private void merge(KeyRange range) {
        if (range.isEmpty()) {
            return;
        }
        Map.Entry<byte[], KeyRange> before = deletes.floorEntry(range.from());
        KeyRange merged = before != null && before.getValue().touches(range)
                ? before.getValue().union(range)
                : range;
        Map.Entry<byte[], KeyRange> next = deletes.higherEntry(merged.from());
        while (next != null && merged.touches(next.getValue())) {
            merged = merged.union(next.getValue());
            deletes.remove(next.getKey());
            next = deletes.higherEntry(merged.from());
        }
        deletes.put(merged.from(), merged);
    }

    private boolean addAll(@Nullable TxnWrites inner) {
        // compare only with the earlier writes here: the nested ones were already compared, or exclude each other
        if (inner == null || inner.deletes.values().stream().anyMatch(this::hasPutIn)) {
            return false;
        }
        for (byte[] key : inner.puts) {
            if (!addPut(key)) {
                return false;
            }
        }
        inner.deletes.values().forEach(this::merge);
        return true;
    }
}
