package dev.paxoskv.node.apply;

import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Applies log entries to a state machine, and keeps its feature level at that of the latest configuration. The caller passes
 * the entries in slot order, and calls {@link StateMachine#finishSlot} after one or more of them. Used by one thread.
 */
public final class EntryApplier {
    private final StateMachine machine;
    private final Configurations configurations;
    private final Function<Command, Operation> decoder;

    /** Receives the effects of an entry. */
    public interface Listener {
        /** Ignores everything. */
        Listener NONE = new Listener() {};

        /** A command was applied or rejected. */
        default void applied(Command command, Operation operation, Outcome outcome) {}

        /** A configuration is valid, and has ended the sessions of its removed members. */
        default void reconfigured(Configuration configuration) {}
    }

    /**
     * Creates an applier that continues after the state of a machine.
     *
     * @param machine the state
     * @param genesis the genesis of the cluster
     * @param applied the configuration commands that the state has applied, by slot
     * @param decoder returns the operation of a command
     */
    public EntryApplier(
            StateMachine machine,
            Genesis genesis,
            SortedMap<Long, Configuration> applied,
            Function<Command, Operation> decoder) {
        this.machine = machine;
        this.configurations = Configurations.of(genesis, applied);
        this.decoder = decoder;
        followFeatureLevel();
    }

    /**
     * Applies the entry of the next slot.
     *
     * @throws IllegalStateException if this version does not know its kind
     */
    public void apply(long slot, Entry entry, Listener listener) {
        switch (entry) {
            case Entry.NoOp _ -> {}
            case Entry.Batch batch -> apply(batch, listener);
            case Entry.Reconfiguration(Configuration configuration) -> apply(slot, configuration, listener);
            case Entry.Unknown unknown ->
                throw new IllegalStateException(
                        "cannot apply log entry " + slot + " of the unknown kind " + unknown.kind());
        }
    }

    private void apply(Entry.Batch batch, Listener listener) {
        long before = machine.revision();
        for (Command command : batch.commands()) {
            apply(command, listener);
        }
        if (batch.stamp() instanceof Stamp(long millis, long jumpMillis)) {
            machine.date(before, millis, jumpMillis);
        }
    }

    private void apply(Command command, Listener listener) {
        Operation operation = decoder.apply(command);
        Outcome outcome = machine.apply(command.session(), command.sequence(), command.lowWaterMark(), operation);
        listener.applied(command, operation, outcome);
    }

    /** The core handles the members of a configuration; here, only the sessions of removed members end. */
    private void apply(long slot, Configuration configuration, Listener listener) {
        record(slot, configuration);
        boolean valid = machine.reconfigured(
                configuration.epoch(),
                configuration.removed().stream().map(MemberId::value).toList());
        if (valid) {
            listener.reconfigured(configuration);
        }
    }

    /** Learns the configuration of an entry that the state has applied, but that the constructor did not get. */
    public void recall(long slot, Entry entry) {
        if (entry instanceof Entry.Reconfiguration(Configuration configuration)) {
            record(slot, configuration);
        }
    }

    private void record(long slot, Configuration configuration) {
        configurations.chosen(slot, configuration);
        followFeatureLevel();
    }

    private void followFeatureLevel() {
        machine.featureLevel(configurations.latest().featureLevel());
    }

    /** All known valid configuration commands, by slot, without the genesis. */
    public SortedMap<Long, Configuration> configurations() {
        return configurations.known().tailMap(0L, false);
    }

    /** Returns the configuration commands for a snapshot of this slot, by slot, without the genesis. */
    public SortedMap<Long, Configuration> configurationsNeededBehind(long slot) {
        return configurations.neededBehind(slot);
    }
}
