package dev.paxoskv.node.simulation.oracles;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionEffect;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.simulation.Describe;
import dev.paxoskv.node.simulation.DurableImage;
import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.ReplicaState;
import dev.paxoskv.node.simulation.ReplicaState.CommandOutcome;
import dev.paxoskv.node.simulation.Snapshot;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.clients.History;
import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;

/**
 * All oracles of a run. The simulator calls each method when the event happens. It throws a {@link Violation} if the
 * event is not allowed.
 */
public final class Oracles {
    private final World world;
    private final Operations operations;
    private final Describe describe;
    private final MembershipOracle membership;
    private final AgreementOracle agreement;
    private final DurabilityOracle durability;
    private final ApplyOracle apply;
    private final LimitOracle limits;
    private final TimeOracle times;
    private final History history = new History();
    private final NoFaultOracle peace = new NoFaultOracle();
    private int transfers;
    private int transfersDone;

    public Oracles(World world) {
        this.world = world;
        operations = world.operations();
        describe = world.describe();
        membership = new MembershipOracle(world.cast().genesis(), describe);
        agreement = new AgreementOracle(membership, describe);
        durability = new DurabilityOracle(world.cast(), membership, describe);
        apply = new ApplyOracle(operations);
        times = new TimeOracle(world);
        limits = new LimitOracle(world.cast(), world.tuning(), describe);
    }

    public MembershipOracle membership() {
        return membership;
    }

    public AgreementOracle agreement() {
        return agreement;
    }

    public ApplyOracle apply() {
        return apply;
    }

    public History history() {
        return history;
    }

    public NoFaultOracle peace() {
        return peace;
    }

    /** A record is durable on a member's disk. */
    public void durable(Node node, LogRecord record, long chosenBefore) {
        durability.durable(node.id(), record);
        switch (record) {
            case LogRecord.Promised promised -> {}
            case LogRecord.Accepted(AcceptedEntry accepted) -> {
                checkRequested(accepted.entry());
                checkPreviousIsSettled(node, accepted.entry());
                agreement.accepted(node.id(), accepted);
            }
            case LogRecord.Learned(AcceptedEntry chosen) ->
                agreement.claimed(node.name() + "'s log", chosen.slot(), chosen.entry());
            case LogRecord.ChosenUpTo(long slot) -> checkLogUpTo(node, slot, chosenBefore);
        }
    }

    /** Checks that the log holds the chosen value of every slot up to this one. */
    private void checkLogUpTo(Node node, long upTo, long before) {
        DurableImage image = node.disk().image();
        for (long slot = Math.max(before, image.truncatedUpTo()) + 1; slot <= upTo; slot++) {
            AcceptedEntry entry = image.log().get(slot);
            long at = slot;
            Violation.require(
                    entry != null && !image.isDamaged(slot),
                    "whole log",
                    () -> node.name() + "'s log marks slot " + at + " as chosen but does not hold it");
            if (entry != null) {
                agreement.claimed(node.name() + "'s log", slot, entry.entry());
            }
        }
    }

    private void checkRequested(Entry entry) {
        switch (entry) {
            case Entry.NoOp noOp -> {}
            case Entry.Batch batch -> {
                for (Command command : batch.commands()) {
                    Violation.require(
                            operations.isKnown(Operations.payload(command)),
                            "only requested values",
                            () -> "no client requested " + command);
                }
            }
            case Entry.Reconfiguration change -> {} // checked when it is chosen
            case Entry.Unknown unknown -> throw new Violation("only requested values", "an unknown entry");
        }
    }

    /**
     * Checks that a configuration is proposed only after the previous one is settled. If two leaders propose
     * configurations of the same epoch, only the first one in the log counts.
     */
    private void checkPreviousIsSettled(Node node, Entry entry) {
        long known = membership.latest().epoch();
        if (entry instanceof Entry.Reconfiguration(Configuration next)
                && next.epoch() > known
                && !membership.checksDisabled()) {
            Violation.require(
                    next.epoch() == known + 1 && isSettled(),
                    "one change at a time",
                    () -> describe.configuration(next) + " is proposed at " + node.name() + ", but "
                            + describe.configuration(membership.latest()) + " is not settled");
        }
    }

    /** A process starts. */
    public void restarted(Node node, Recovered recovered) {
        durability.restarted(node.id(), recovered);
    }

    /** A member sends a message, possibly to itself. */
    public void sent(Node node, Envelope envelope) {
        Violation.require(envelope.from().equals(node.id()), "correct sender", () -> describe.envelope(envelope));
        if (envelope.message() instanceof Message.Accept accept) {
            agreement.proposed(accept);
            times.proposed(node, accept.entry());
            checkPreviousIsSettled(node, accept.entry());
        }
        durability.sent(envelope);
        limits.sent(envelope);
        checkReports(node, envelope.message());
        switch (envelope.message()) {
            case Message.Promise promise -> {
                for (AcceptedEntry entry : promise.entries()) {
                    boolean proposed = agreement.wasProposed(entry.slot(), entry.ballot(), entry.entry());
                    Violation.require(
                            proposed,
                            "promise is correct",
                            () -> describe.envelope(envelope) + ": " + describe.accepted(entry)
                                    + " was never proposed");
                }
            }
            case Message.ChosenPage page ->
                page.entries().forEach(e -> agreement.claimed(node.name() + "'s page", e.slot(), e.entry()));
            default -> {}
        }
    }

    /** Checks what a message reports as chosen, durable or settled. */
    private void checkReports(Node node, Message message) {
        long upTo = switch (message) {
            case Message.Promise promise -> promise.chosenUpTo();
            case Message.Accept accept -> accept.chosenUpTo();
            case Message.Commit commit -> commit.chosenUpTo();
            case Message.Heartbeat heartbeat -> heartbeat.chosenUpTo();
            case Message.HeartbeatAck ack -> ack.chosenUpTo();
            case Message.ElectionReply reply -> reply.chosenUpTo();
            case Message.ChosenPage page -> page.chosenUpTo();
            default -> 0;
        };
        agreement.claimed(node.name(), upTo);
        switch (message) {
            case Message.HeartbeatAck ack -> reportsDurable(node, ack.durableUpTo());
            case Message.Heartbeat heartbeat -> reportsSettled(node, heartbeat.settledEpoch());
            case Message.Removed removed -> {}
            default -> {}
        }
    }

    /** A member reports that its disk has everything that is chosen up to a slot, also after a crash. */
    private void reportsDurable(Node node, long upTo) {
        Violation.require(
                knowsChosen(node, upTo),
                "durable is durable",
                () -> node.name() + " reports all slots up to " + upTo + " as durable, but its disk has "
                        + node.disk().image().chosenUpTo() + ", its checkpoint " + node.durablyApplied());
    }

    private static boolean knowsChosen(Node node, long upTo) {
        return upTo <= Math.max(node.disk().image().chosenUpTo(), node.durablyApplied());
    }

    /** A leader reports that a configuration is settled: the removed members are no longer needed. */
    private void reportsSettled(Node node, long epoch) {
        if (epoch >= membership.latest().epoch() && !membership.checksDisabled()) {
            Violation.require(
                    isSettled(),
                    "settled",
                    () -> node.name() + " reports epoch " + epoch + " as settled, but no majority of its voters holds"
                            + " slot " + membership.lastSlotOfPreviousConfiguration());
        }
    }

    /** Whether the latest configuration is in force, and a majority of its voters has all earlier slots on disk. */
    public boolean isSettled() {
        long last = membership.lastSlotOfPreviousConfiguration();
        List<MemberId> holding = new ArrayList<>();
        for (MemberId voter : membership.latest().voters()) {
            if (knowsChosen(world.node(voter), last)) {
                holding.add(voter);
            }
        }
        return agreement.chosenPrefix() >= last && MembershipOracle.isMajority(membership.latest(), holding);
    }

    /** A member learns that it was removed, and no longer takes part. */
    public void removed(Node node) {
        Violation.require(
                membership.isRemoved(node.id()), "removed", () -> node.name() + " leaves without being removed");
        Violation.require(
                !membership.latest().isRemoved(node.id()) || membership.isRemovedBefore(node.id()) || isSettled(),
                "retired too early",
                () -> node.name() + " leaves, but no majority of the remaining voters holds slot "
                        + membership.lastSlotOfPreviousConfiguration());
    }

    /** A core stops its node. */
    public void halts(Node node, String reason) {
        boolean expected = node.isDiverged() || membership.latest().featureLevel() > Envelope.PROTOCOL_VERSION;
        Violation.require(expected, "halt", () -> node.name() + ": " + reason);
    }

    /** A core reports that another member's state differs from its own. */
    public void diverged(Node node, MemberId other) {
        Violation.require(
                node.isDiverged()
                        || (world.cast().index(other) >= 0 && world.node(other).isDiverged()),
                "audit",
                () -> node.name() + " reports that the state of " + describe.member(other) + " differs from its own");
    }

    /** A core reports the latest configuration. */
    public void knows(Node node, long slot, Configuration latest) {
        Violation.require(
                membership.isChosen(slot, latest),
                "configuration is chosen",
                () -> node.name() + " treats " + describe.configuration(latest) + " as chosen at slot " + slot);
    }

    /** An administrator gets the outcome of a change. */
    public void changed(Change change, long expectedEpoch, ChangeOutcome outcome) {
        if (outcome instanceof ChangeOutcome.Done(long epoch, long slot)) {
            Configuration made = membership.upTo(slot).get(slot);
            Violation.require(
                    made != null
                            && made.epoch() == epoch
                            && epoch == expectedEpoch + 1
                            && MembershipOracle.canResultFrom(made, change),
                    "successful change is made",
                    () -> describe.change(change) + " at epoch " + expectedEpoch + " is reported done at slot " + slot
                            + " as epoch " + epoch + ", but the slot has " + made);
        }
    }

    /** An administrator gets the outcome of a transfer. */
    public void transferred(ChangeOutcome outcome) {
        transfers++;
        transfersDone += outcome instanceof ChangeOutcome.Done ? 1 : 0;
    }

    int transfers() {
        return transfers;
    }

    int transfersDone() {
        return transfersDone;
    }

    /** A member installs another member's snapshot. */
    public void installs(Node node, Snapshot snapshot) {
        apply.installed(node.name(), snapshot);
        Violation.require(
                snapshot.state().configurations().equals(membership.upTo(snapshot.slot())),
                "snapshot's configurations",
                () -> node.name() + " installs " + snapshot.slot() + " with other configurations");
    }

    /** The core took a step. */
    public void stepped(
            Node node, SessionInput<Reply> input, List<SessionEffect<Reply>> effects, SessionNode<Reply> core) {
        limits.stepped(node, core);
        times.stepped(node, effects);
        if (input instanceof SessionInput.Received<Reply>(Envelope envelope) && isForeign(node, envelope)) {
            Violation.require(
                    effects.isEmpty(),
                    "foreign messages",
                    () -> node.name() + " reacts to " + describe.envelope(envelope));
        }
    }

    private boolean isForeign(Node node, Envelope envelope) {
        return envelope.version() < Envelope.OLDEST_VERSION
                || envelope.version() > Envelope.PROTOCOL_VERSION
                || !envelope.cluster().equals(limits.cluster())
                || !envelope.to().equals(node.id());
    }

    /** A core reports a slot as chosen. */
    public void chosen(Node node, long slot, Entry entry) {
        agreement.claimed(node.name(), slot, entry);
    }

    /** A member applied a slot. */
    public void applied(Node node, long slot, Entry entry, List<CommandOutcome> outcomes, ReplicaState state) {
        agreement.claimed(node.name(), slot, entry);
        apply.applied(node.name(), slot, entry, outcomes, state);
        times.applied(slot, entry, state);
    }

    /** Runs the checks that need the whole run. */
    public void finish() {
        history.check(apply.reference());
    }
}
