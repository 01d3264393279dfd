package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Stamp;
import java.util.List;
import java.util.SortedMap;

/** The inputs of a {@link PaxosNode}. */
public sealed interface Input {

    /** A report of the driver about this node's disk, log, state machine or connections. */
    sealed interface Report extends Input {}

    /**
     * A message arrived.
     *
     * @param envelope the message and its sender
     */
    record Received(Envelope envelope) implements Input {}

    /** A unit of time has passed; see {@link Tuning}. */
    record Tick() implements Input {}

    /**
     * Clients want to append these commands to the log. The response in the same step is {@link Effect.Rejected}, or
     * nothing: then they are proposed while this node remains the leader.
     *
     * @param commands the commands, in the order in which they should be chosen
     * @param from the member of their clients
     */
    record Propose(List<Command> commands, MemberId from) implements Input {}

    /**
     * A client wants to read. The response is {@link Effect.ReadReady} or {@link Effect.ReadRejected}, now or later.
     *
     * @param request the number of the request
     * @param from the member of the client
     * @param acknowledged the ballot that this member has acknowledged after the read arrived; {@link Ballot#ZERO} for none
     */
    record Read(long request, MemberId from, Ballot acknowledged) implements Input {}

    /**
     * The records of all {@link Effect.Persist} effects up to this one are durable.
     *
     * @param id the number of the last one
     * @param micros the duration of the last write in microseconds; 0 if it had no records
     */
    record Persisted(long id, long micros) implements Report {}

    /**
     * An administrator requests another configuration. The response is {@link Effect.Changed}, now or later.
     *
     * @param request the number of the request
     * @param expectedEpoch the epoch of the configuration to change
     * @param change the change
     */
    record ChangeMembers(long request, long expectedEpoch, Change change) implements Input {}

    /**
     * An administrator requests a leadership transfer. The response is {@link Effect.Changed}, now or later.
     *
     * @param request the number of the request
     * @param target the new leader; {@link MemberId#NONE} for the best follower
     */
    record Transfer(long request, MemberId target) implements Input {}

    /**
     * A snapshot was installed durably: {@link Effect.FetchSnapshot} is complete.
     *
     * @param slot the last slot of its state
     * @param configurations the configuration commands up to that slot, by slot, without the genesis
     */
    record Installed(long slot, SortedMap<Long, Configuration> configurations) implements Report {}

    /**
     * This node begins or ends to load its state. Meanwhile it promises and accepts, but does not try to lead, because a
     * leader must apply commands to let leases expire.
     *
     * @param loading whether it begins
     */
    record Loading(boolean loading) implements Report {}

    /**
     * Whether the leader may send entries to this member in batches. Until the first report, it may not.
     *
     * @param patient false while clients use the state without asking the leader, by watches or stale reads
     */
    record Patient(boolean patient) implements Report {}

    /** The last {@link Effect.FetchSnapshot} failed. */
    record InstallFailed() implements Report {}

    /**
     * The log no longer has the slots up to this one.
     *
     * @param upToSlot the slot
     */
    record Truncated(long upToSlot) implements Report {}

    /**
     * A chosen slot of the log cannot be read: fetch it from another member.
     *
     * @param slot the slot
     */
    record Damaged(long slot) implements Report {}

    /**
     * The host of another member refuses connections: it responds, but the member's process has ended.
     *
     * @param member the member
     */
    record ConnectionRefused(MemberId member) implements Report {}

    /**
     * The process did not run for some time, and the driver has dropped these ticks. They count for the deadlines of
     * requests, but not against peers, whose responses this node could not read.
     *
     * @param ticks the number of ticks
     */
    record Paused(long ticks) implements Report {}

    /**
     * The digest of this node's state machine. All members report it for the same slots.
     *
     * @param slot the last applied slot
     * @param hash the hash over everything applied up to that slot
     */
    record Digest(long slot, long hash) implements Report {}

    /**
     * The wall clock has a new time. The driver reads it after the inputs that follow have arrived, so no write is dated
     * before its client sent it. Without this report, batches have no stamps.
     *
     * @param stamp the time
     */
    record Clock(Stamp stamp) implements Report {}
}
