package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.OpenSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Outcome.Applied;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.Failure;
import dev.paxoskv.node.statemachine.command.Reply.RangeReply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.Keys;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A state machine in memory with one open session, for tests that do not test sessions. */
final class Machine {

    static final long SESSION = 7;

    private final MemoryStateStore store;
    private final StateMachine machine;
    private long sequence;
    private long slot;

    Machine() {
        this(Limits.DEFAULT);
    }

    /** Returns an empty copy of an etcd. */
    static Machine following() {
        MemoryStateStore restored = new MemoryStateStore();
        new ImportedState().complete(StateRestorer.following(restored.sink()), Limits.DEFAULT, 0, 1, 0);
        Machine copy = new Machine(Limits.DEFAULT, restored);
        copy.machine.featureLevel(FeatureLevel.FOLLOW.number());
        return copy;
    }

    Machine(Limits limits) {
        this(limits, new MemoryStateStore());
    }

    private Machine(Limits limits, MemoryStateStore store) {
        this.store = store;
        machine = new StateMachine(store, limits);
        machine.featureLevel(FeatureLevel.LEASES.number());
        machine.apply(SESSION, 0, 0, new OpenSession(1, 1));
    }

    /** Returns the machine after a restart from a checkpoint, or after a restore into another cluster. */
    Machine reloaded(boolean sameCluster) {
        machine.saveMeta();
        MemoryStateStore copy = store.copy();
        if (!sameCluster) {
            try (CapturedState state = machine.capture()) {
                SavedState.put(copy::putMeta, state.counters(), StateRestorer.withoutSessions(state.sessions()));
            }
        }
        Machine next = new Machine(Limits.DEFAULT, copy);
        next.machine.featureLevel(FeatureLevel.newest().number());
        next.sequence = sequence;
        next.slot = slot;
        return next;
    }

    StateMachine machine() {
        return machine;
    }

    MemoryStateStore store() {
        return store;
    }

    /** The number of stored versions that are not current, tombstones included. */
    long historySize() {
        return store.versionCount() - store.size();
    }

    /** Applies a command in its own slot. The replies to all earlier commands are acknowledged. */
    Reply apply(Operation operation) {
        sequence++;
        Outcome outcome = machine.apply(SESSION, sequence, sequence, operation);
        machine.finishSlot(++slot);
        if (outcome instanceof Applied(Reply reply, boolean repeated) && !repeated) {
            return reply;
        }
        throw new AssertionError("not applied: " + outcome);
    }

    <R extends Reply> R apply(Operation operation, Class<R> expected) {
        return expected.cast(apply(operation));
    }

    ErrorCode fail(Operation operation) {
        return apply(operation, Failure.class).code();
    }

    long put(String key, String value) {
        return apply(Put.of(bytes(key), bytes(value))).revision();
    }

    long delete(String key) {
        return apply(DeleteRange.of(bytes(key))).revision();
    }

    RangeReply range(Range range) {
        return (RangeReply) machine.view().range(range);
    }

    List<String> keys(Range range) {
        return range(range).kvs().stream().map(kv -> text(kv.key())).toList();
    }

    void sweep() {
        while (machine.compactStep(3)) {
            // small steps, which can end between two versions of a key
        }
        machine.finishSlot(slot);
    }

    static Range prefix(String prefix) {
        return Range.of(bytes(prefix), Keys.prefixEnd(bytes(prefix)));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
