package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import dev.paxoskv.node.statemachine.command.Operation.TxnOperation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One conditional write of a revert. It attaches no lease.
 *
 * @param value the value to write; null deletes the key
 * @param seenRevision the key's last write as the plan saw it; 0 if the key did not exist
 * @param grows whether the write uses more of a quota
 */
public record Step(byte[] key, byte @Nullable [] value, long seenRevision, boolean grows) {

    /** Returns the transaction that executes all steps, or none. */
    public static Txn transaction(List<Step> steps) {
        return new Txn(
                steps.stream().map(Step::condition).toList(),
                steps.stream().map(Step::write).toList(),
                List.of());
    }

    private Compare condition() {
        return Compare.number(key, Compare.Target.MOD_REVISION, Compare.Result.EQUAL, seenRevision);
    }

    /** Whether a key is as the plan saw it, so that the condition of this step holds. */
    public boolean isPossibleFrom(@Nullable KeyValue current) {
        return (current == null ? 0 : current.modRevision()) == seenRevision;
    }

    private TxnOperation write() {
        return value == null ? DeleteRange.of(key) : Put.of(key, value);
    }

    /** The bytes that count for the size of a request: the condition has the key too. */
    int size() {
        return 2 * key.length + (value == null ? 0 : value.length);
    }

    /** Whether a key is already what this step would make it. */
    public boolean isReachedBy(@Nullable KeyValue current) {
        return current == null ? value == null : current.lease() == 0 && Arrays.equals(value, current.value());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Step that
                && seenRevision == that.seenRevision
                && grows == that.grows
                && Arrays.equals(key, that.key)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Long.hashCode(seenRevision);
    }
}
