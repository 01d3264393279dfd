package dev.paxoskv.node.simulation;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.apply.OwnResults;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput.ApplyOutcome;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A member's applied state: the real state machine with an in-memory store, which a checkpoint copies. */
public final class ReplicaState {
    private static final int WHOLE_STATE_EVERY = 32;

    private final MemoryStateStore store;
    private final StateMachine machine;
    private final Genesis genesis;
    private final Operations operations;
    private final EntryApplier entries;
    private long appliedSlot;
    private long forgotten;

    private ReplicaState(
            MemoryStateStore store,
            Genesis genesis,
            SortedMap<Long, Configuration> configurations,
            Operations operations) {
        this.store = store;
        this.genesis = genesis;
        this.operations = operations;
        machine = new StateMachine(store, Limits.DEFAULT);
        entries = new EntryApplier(
                machine, genesis, configurations, command -> operations.operation(Operations.payload(command)));
        appliedSlot = machine.appliedSlot();
    }

    /** A command, its outcome, and the same as the core gets it. */
    public record CommandOutcome(Command command, Outcome outcome, ApplyOutcome<Reply> forCore) {}

    static ReplicaState empty(Genesis genesis, Operations operations) {
        return new ReplicaState(new MemoryStateStore(), genesis, new TreeMap<>(), operations);
    }

    /** Returns the state that a restart would load from a checkpoint taken now. */
    ReplicaState copy() {
        machine.saveMeta();
        return new ReplicaState(store.copy(), genesis, configurations(), operations);
    }

    public long appliedSlot() {
        return appliedSlot;
    }

    /** Applies the next slot. If {@code forgetful}, treats every command as new. */
    List<CommandOutcome> apply(long slot, Entry entry, boolean forgetful) {
        List<Command> commands = entry instanceof Entry.Batch batch ? batch.commands() : List.of();
        List<CommandOutcome> outcomes = new ArrayList<>();
        entries.apply(slot, forgetful && !commands.isEmpty() ? asNew(commands) : entry, new EntryApplier.Listener() {
            @Override
            public void applied(Command command, Operation operation, Outcome outcome) {
                outcomes.add(new CommandOutcome(
                        commands.get(outcomes.size()), outcome, OwnResults.outcome(machine, operation, outcome)));
            }
        });
        appliedSlot = slot;
        machine.finishSlot(slot);
        return outcomes;
    }

    private Entry asNew(List<Command> commands) {
        List<Command> renumbered = new ArrayList<>();
        for (Command command : commands) {
            forgotten++;
            renumbered.add(new Command(command.session(), forgotten, 0, Operations.payload(command)));
        }
        return Entry.Batch.of(renumbered);
    }

    /** The configuration commands applied, by slot. */
    public SortedMap<Long, Configuration> configurations() {
        return entries.configurations();
    }

    /** The incarnation of a member's open session; 0 for none. */
    long incarnation(long member) {
        return machine.incarnation(member);
    }

    /** The results for a member's session when its process installs this state. */
    List<CommandResult<Reply>> kept(long session, MemberId member) {
        return OwnResults.kept(machine, session, member);
    }

    public long revision() {
        return machine.view().revision();
    }

    public ReadView view() {
        return machine.view();
    }

    /** The value of a key; null if it does not exist. */
    public @Nullable String read(String key) {
        KeyValue found = machine.view().get(Operations.bytes(key));
        return found == null ? null : Operations.text(found.value());
    }

    public NavigableMap<String, String> live() {
        NavigableMap<String, String> live = new TreeMap<>();
        ReadView view = machine.view();
        VersionCursor cursor = view.cursor(new byte[0], null);
        while (cursor.next()) {
            live.put(
                    Operations.text(cursor.key()),
                    Operations.text(cursor.version().value()));
        }
        return live;
    }

    /** The hash of the whole state. Equal on members that applied the same slots. */
    public long stateHash() {
        return machine.stateHash();
    }

    /** The hash of all changes. Equal on members that applied the same slots. */
    long chainHash() {
        return machine.chainHash();
    }

    /** The hash of all changes, or at some slots of the whole state. Equal on members that applied the same slots. */
    public long hash() {
        return appliedSlot % WHOLE_STATE_EVERY == 0 ? machine.stateHash() : machine.chainHash();
    }
}
