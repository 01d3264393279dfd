package dev.paxoskv.node.paxos.message;

import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;

/** The messages between members. Any message may be lost, duplicated, delayed or overtaken. */
public sealed interface Message {

    // Phase 1: Paxos Made Simple, section 2.2, for the whole suffix of the log at once

    /**
     * Phase 1a: asks for a promise for all slots from {@code from} on.
     *
     * @param ballot the proposer's ballot, which its owner has promised durably
     * @param from the first slot that the proposer does not know to be chosen
     */
    record Prepare(Ballot ballot, long from) implements Message {}

    /**
     * Phase 1b: a chunk of a promise. The promise counts when all its entries have arrived.
     *
     * @param ballot the promised ballot
     * @param from the first slot of the prepare
     * @param total the number of entries of the whole promise
     * @param entries the accepted entries in this chunk, above the acceptor's chosen prefix, by slot
     * @param chosenUpTo the acceptor's chosen prefix: these values are fetched with {@link FetchChosen}, not reported
     * @param truncatedUpTo the last slot that the acceptor's log no longer has
     * @param faulty slots above its chosen prefix whose record is damaged. The acceptor may have accepted a value there that
     *     it cannot read, so the promise does not count for them
     */
    record Promise(
            Ballot ballot,
            long from,
            int total,
            List<AcceptedEntry> entries,
            long chosenUpTo,
            long truncatedUpTo,
            List<Long> faulty)
            implements Message {}

    /**
     * An acceptor rejects a message, because it has promised a higher ballot.
     *
     * @param rejected the ballot of the rejected message
     * @param promised the higher ballot
     */
    record Nack(Ballot rejected, Ballot promised) implements Message {}

    // Phase 2

    /**
     * Phase 2a: asks to accept a value at a slot.
     *
     * @param ballot the leader's ballot
     * @param slot the slot
     * @param entry the value
     * @param chosenUpTo the leader's chosen prefix
     */
    record Accept(Ballot ballot, long slot, Entry entry, long chosenUpTo) implements Message {}

    /**
     * Phase 2b: the acceptor has stored the value durably.
     *
     * @param ballot the ballot under which it was accepted
     * @param slot the slot
     */
    record Accepted(Ballot ballot, long slot) implements Message {}

    /**
     * Announces what is chosen, if no {@link Accept} is due that would contain it. Has no response.
     *
     * @param ballot the leader's ballot
     * @param chosenUpTo the leader's chosen prefix
     */
    record Commit(Ballot ballot, long chosenUpTo) implements Message {}

    // the leader's heartbeat: announces what is chosen, and confirms the leadership for reads

    /**
     * Announces the chosen prefix, and asks whether the ballot is still the highest.
     *
     * @param ballot the leader's ballot
     * @param round numbers the leader's heartbeats, ascending
     * @param chosenUpTo the leader's chosen prefix
     * @param settledEpoch the last configuration that the leader knows to be settled. It is in force, and a majority of
     *     its voters durably has everything that was chosen before it
     */
    record Heartbeat(Ballot ballot, long round, long chosenUpTo, long settledEpoch) implements Message {}

    /**
     * The sender had promised no higher ballot when the heartbeat arrived.
     *
     * @param ballot the heartbeat's ballot
     * @param round the heartbeat's round
     * @param chosenUpTo the sender's own chosen prefix
     * @param durableUpTo the part of it that the sender's disk has
     * @param writeMicros the usual duration of a write on the sender's disk, in microseconds; 0 if unknown
     * @param loading whether the sender is loading its state, and cannot lead
     * @param patient whether entries may reach the sender a tick late
     */
    record HeartbeatAck(
            Ballot ballot,
            long round,
            long chosenUpTo,
            long durableUpTo,
            long writeMicros,
            boolean loading,
            boolean patient)
            implements Message {
        /** Creates the response of a member that can lead. */
        public HeartbeatAck(Ballot ballot, long round, long chosenUpTo, long durableUpTo, long writeMicros) {
            this(ballot, round, chosenUpTo, durableUpTo, writeMicros, false, false);
        }
    }

    // ballot leader election: Ng, Haridi, Carbone, "Omni-Paxos: Breaking the Barriers of Partial Connectivity", section
    // 5

    /**
     * Starts a round of the sender's leader election.
     *
     * @param round numbers the sender's rounds, ascending
     */
    record ElectionRequest(long round) implements Message {}

    /**
     * The response to a round.
     *
     * @param round the round
     * @param ballot the highest ballot that the sender has seen
     * @param leader the ballot that the sender follows
     * @param quorumConnected whether the sender hears from that leader, and the leader from a majority
     * @param chosenUpTo the sender's chosen prefix: lagging members fetch entries from it, even without a connection to the
     *     leader
     * @param health how well the sender serves clients
     */
    record ElectionReply(
            long round, Ballot ballot, Ballot leader, boolean quorumConnected, long chosenUpTo, Health health)
            implements Message {
        /** Creates the response of a member that does not report its health. */
        public ElectionReply(long round, Ballot ballot, Ballot leader, boolean quorumConnected, long chosenUpTo) {
            this(round, ballot, leader, quorumConnected, chosenUpTo, Health.UNKNOWN);
        }
    }

    /**
     * How well a member serves clients. Safety does not depend on it.
     *
     * @param overdue whether it has missed three heartbeats of its leader, or leads and has missed a majority for as long
     * @param unapplied the number of slots of its chosen prefix that it has not applied
     * @param relays whether it has just heard its leader, and passes requests on to it
     * @param quorumMillis how long it waits for a majority; 0 if unknown
     * @param badLinks whether that is far above its best recent value
     */
    record Health(boolean overdue, long unapplied, boolean relays, int quorumMillis, boolean badLinks) {
        /** The health of a member whose version does not report it. */
        public static final Health UNKNOWN = new Health(false, 0, false, 0, false);
    }

    // catch-up

    /**
     * Asks for chosen values. The response is one or more {@link ChosenPage}s.
     *
     * @param from the first requested slot
     * @param maxBytes the approximate size of the whole response; it may be smaller
     */
    record FetchChosen(long from, int maxBytes) implements Message {}

    /**
     * A page of chosen values without gaps; empty if the sender has none. The pages of a response are sent in order.
     *
     * @param from the first slot of this page
     * @param entries the values, by slot
     * @param chosenUpTo the sender's chosen prefix
     * @param truncatedUpTo the last slot that the sender's log no longer has
     * @param answerUpTo the last slot of the whole response; 0 from a member that sends only one page
     */
    record ChosenPage(long from, List<AcceptedEntry> entries, long chosenUpTo, long truncatedUpTo, long answerUpTo)
            implements Message {}

    // membership and leadership transfer

    /**
     * The leader transfers its leadership: the receiver runs Phase 1 immediately, without waiting for an election. Ongaro's
     * dissertation, section 3.10.
     *
     * @param ballot the leader's ballot
     */
    record TimeoutNow(Ballot ballot) implements Message {}

    /**
     * The response to any message of a removed member.
     *
     * @param epoch the epoch of the sender's configuration
     */
    record Removed(long epoch) implements Message {}

    /**
     * A digest of the sender's state machine, for comparison between members.
     *
     * @param slot the last applied slot
     * @param hash the hash over everything applied up to that slot
     */
    record StateDigest(long slot, long hash) implements Message {}

    // between the session layers

    /**
     * Asks the leader to propose these commands.
     *
     * @param commands the commands, of the sender's session, or of the member for which it relays them
     * @param relay whether a receiver that does not lead passes them on to its leader
     */
    record Forward(List<Command> commands, boolean relay) implements Message {
        /** Creates a message for the leader itself. */
        public Forward(List<Command> commands) {
            this(commands, false);
        }
    }

    /**
     * The forwarded commands were not proposed.
     *
     * @param session their session
     * @param sequences their numbers
     * @param reason the reason
     */
    record ForwardRejected(long session, List<Long> sequences, Rejection reason) implements Message {}

    /**
     * Asks the leader for a read index.
     *
     * @param request numbers the sender's requests
     * @param acknowledged the leader's ballot, if the sender had promised no higher one after the reads arrived; otherwise
     *     {@link Ballot#ZERO}
     * @param relay whether the receiver gets the index from its leader, as for a read of its own
     */
    record ReadIndexRequest(long request, Ballot acknowledged, boolean relay) implements Message {
        /** Creates a message for the leader itself. */
        public ReadIndexRequest(long request, Ballot acknowledged) {
            this(request, acknowledged, false);
        }
    }

    /**
     * The response to a read index request.
     *
     * @param request the request
     * @param index a linearizable read may be served from a state that has applied this slot
     */
    record ReadIndexReply(long request, long index) implements Message {}

    /**
     * The sender cannot provide a read index.
     *
     * @param request the request
     * @param reason the reason
     */
    record ReadIndexRejected(long request, Rejection reason) implements Message {}

    /**
     * Asks the leader to change the configuration.
     *
     * @param request numbers the sender's requests
     * @param expectedEpoch the epoch of the configuration to change
     * @param change the change
     */
    record AskChange(long request, long expectedEpoch, Change change) implements Message {}

    /**
     * Asks the leader to transfer the leadership.
     *
     * @param request numbers the sender's requests
     * @param target the new leader; {@link MemberId#NONE} for the best follower
     */
    record AskTransfer(long request, MemberId target) implements Message {}

    /**
     * The response to a change or transfer.
     *
     * @param request the request
     * @param outcome the outcome
     */
    record Answer(long request, ChangeOutcome outcome) implements Message {}

    /** Why a member rejects the request of another member. */
    enum Rejection {
        /** It is not the leader, or not ready yet. */
        NOT_LEADER,
        /** Its queue is full. */
        OVERLOADED
    }
}
