package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.statemachine.StateMachine;
import java.util.List;
import java.util.SortedMap;

/** Applies the log to the stored state, as the running node would. Used by one thread. */
final class LogReplay {
    private static final int PAGE_BYTES = 1 << 20;

    private final NodeStorage storage;
    private final StateMachine machine;
    private final EntryApplier entries;
    private long applied;

    /**
     * Creates a replay that continues after the applied state.
     *
     * @param storage the log and the storage of the state
     * @param machine the state
     * @param genesis the genesis of the cluster
     * @param chosen the configuration commands of the log, by slot
     */
    LogReplay(NodeStorage storage, StateMachine machine, Genesis genesis, SortedMap<Long, Configuration> chosen) {
        this.storage = storage;
        this.machine = machine;
        this.applied = machine.appliedSlot();
        this.entries = new EntryApplier(
                machine, genesis, chosen.headMap(applied + 1), command -> OperationCodec.decode(command.payload()));
    }

    /** The configuration commands that are needed after the applied slot, by slot. */
    SortedMap<Long, Configuration> configurations() {
        return entries.configurationsNeededBehind(applied);
    }

    /**
     * Applies chosen entries, up to this slot or to the first missing or damaged one. Writes the state to the directory at
     * intervals, like a running node, so that a long log does not fill the memory.
     */
    void applyChosen(long upTo) {
        applyUpTo(upTo, true);
    }

    /** Applies all further entries up to the first gap. Writes nothing, so the directory is unchanged. */
    void applyAccepted() {
        applyUpTo(storage.log().lastSlot(), false);
    }

    private void applyUpTo(long upTo, boolean chosen) {
        while (applied < upTo) {
            List<AcceptedEntry> page = storage.log().read(applied + 1, PAGE_BYTES, upTo);
            if (page.isEmpty()) {
                return;
            }
            page.forEach(this::apply);
            machine.finishSlot(applied);
            if (chosen && storage.wantsCheckpoint()) {
                machine.saveMeta();
                storage.checkpoint(applied).join();
            }
        }
    }

    private void apply(AcceptedEntry accepted) {
        if (accepted.entry() instanceof Entry.Unknown unknown) {
            throw new StorageException("this version does not support log entry " + accepted.slot() + " of kind "
                    + unknown.kind() + ". Use the version of PaxosKV that ran here last.");
        }
        entries.apply(accepted.slot(), accepted.entry(), EntryApplier.Listener.NONE);
        applied = accepted.slot();
    }
}
