package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.SortedMap;

/**
 * The inputs of a {@code SessionNode}.
 *
 * @param <R> the reply type of the state machine
 */
public sealed interface SessionInput<R> {

    /**
     * A message arrived.
     *
     * @param envelope the message and its sender
     */
    record Received<R>(Envelope envelope) implements SessionInput<R> {}

    /** A unit of time has passed. */
    record Tick<R>() implements SessionInput<R> {}

    /**
     * A report of the driver that concerns only the protocol.
     *
     * @param report the report
     */
    record Protocol<R>(Input.Report report) implements SessionInput<R> {}

    /**
     * Clients of this node want to execute these commands.
     *
     * @param writes the commands, in the order of their arrival
     */
    record Writes<R>(List<Write> writes) implements SessionInput<R> {}

    /**
     * Clients of this node want linearizable reads. They share one request for a read index.
     *
     * @param reads the reads, in the order of their arrival
     */
    record Reads<R>(List<Read> reads) implements SessionInput<R> {}

    /**
     * The state machine of this node has applied all slots up to this one, and readers see the result.
     *
     * @param slot the last applied slot
     * @param results the results of this node's session since the last such input, in log order
     */
    record Applied<R>(long slot, List<CommandResult<R>> results) implements SessionInput<R> {}

    /**
     * An administrator requests another configuration. The response is {@link SessionEffect.Changed}.
     *
     * @param request the caller's number for it, unique among the changes and transfers
     * @param expectedEpoch the epoch of the configuration to change
     * @param change the change
     * @param deadlineTicks the timeout, after which the outcome is unknown
     */
    record Change<R>(long request, long expectedEpoch, dev.paxoskv.node.paxos.model.Change change, int deadlineTicks)
            implements SessionInput<R> {}

    /**
     * An administrator requests a leadership transfer. The response is {@link SessionEffect.Changed}.
     *
     * @param request the caller's number for it, unique among the changes and transfers
     * @param target the new leader; {@link MemberId#NONE} for the best follower
     * @param deadlineTicks the timeout, after which the outcome is unknown
     */
    record Transfer<R>(long request, MemberId target, int deadlineTicks) implements SessionInput<R> {}

    /**
     * A snapshot was installed durably, and readers see its state.
     *
     * @param slot the last slot of its state
     * @param configurations the configuration commands up to that slot, by slot, without the genesis
     * @param kept the results for this node's session in the new state: its opening, number 0, and the replies of its
     *     commands. If the state does not know the session, the list has one {@link ApplyOutcome.SessionUnknown}
     */
    record Installed<R>(long slot, SortedMap<Long, Configuration> configurations, List<CommandResult<R>> kept)
            implements SessionInput<R> {}

    /**
     * A command of a client.
     *
     * @param request the caller's number for it, unique among the writes
     * @param payload the encoded operation
     * @param deadlineTicks the timeout, after which the outcome is unknown
     * @param movable whether its client repeats it at another member, so that it need not wait behind an obstacle
     */
    record Write(long request, byte[] payload, int deadlineTicks, boolean movable) {
        /** Creates a write that waits for this node. */
        public Write(long request, byte[] payload, int deadlineTicks) {
            this(request, payload, deadlineTicks, false);
        }
    }

    /**
     * A linearizable read of a client.
     *
     * @param request the caller's number for it, unique among the reads
     * @param deadlineTicks the timeout
     * @param movable as for a {@link Write}
     */
    record Read(long request, int deadlineTicks, boolean movable) {
        /** Creates a read that waits for this node. */
        public Read(long request, int deadlineTicks) {
            this(request, deadlineTicks, false);
        }
    }

    /**
     * The result of a command, or of opening a session, of this node's member.
     *
     * @param session the command's session
     * @param sequence the command's number; 0 is the opening of the session
     * @param outcome the result
     */
    record CommandResult<R>(long session, long sequence, ApplyOutcome<R> outcome) {}

    /** The result of a command that the state machine found in the log. */
    sealed interface ApplyOutcome<R> {

        /**
         * It took effect, now or at an earlier slot.
         *
         * @param reply the reply of the state machine
         */
        record Applied<R>(R reply) implements ApplyOutcome<R> {}

        /** Its session is not open: it had no effect, and never will have one in this session. */
        record SessionUnknown<R>() implements ApplyOutcome<R> {}

        /** It is below the session's low-water mark, so it already has a result. */
        record BelowLowWaterMark<R>() implements ApplyOutcome<R> {}

        /** The table is full: the command had no effect at this slot. A later copy in the log may have one. */
        record TableFull<R>() implements ApplyOutcome<R> {}

        /**
         * The session could not be opened: the member already has one with this or a higher incarnation.
         *
         * @param current the incarnation of the open session
         */
        record IncarnationTooLow<R>(long current) implements ApplyOutcome<R> {}
    }
}
