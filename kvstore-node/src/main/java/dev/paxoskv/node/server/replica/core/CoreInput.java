package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The inputs of the core's thread from other threads. */
public sealed interface CoreInput {

    /**
     * Messages arrived.
     *
     * @param envelopes the messages, in order
     */
    record Messages(List<Envelope> envelopes) implements CoreInput {}

    /**
     * A client writes.
     *
     * @param payload the encoded operation
     * @param reply completed with the outcome
     */
    record Write(byte[] payload, RequestFuture<Reply> reply) implements CoreInput {}

    /**
     * A client reads linearizably.
     *
     * @param view completed with the published state when it may be read
     */
    record Read(RequestFuture<ReadView> view) implements CoreInput {}

    /**
     * An administrator changes the configuration.
     *
     * @param expectedEpoch the epoch of the configuration to change
     * @param change the change
     * @param outcome completed with the outcome
     */
    record Change(
            long expectedEpoch, dev.paxoskv.node.paxos.model.Change change, CompletableFuture<ChangeOutcome> outcome)
            implements CoreInput {}

    /**
     * An administrator transfers the leadership.
     *
     * @param target the new leader; {@link MemberId#NONE} for the best follower
     * @param outcome completed with the outcome
     */
    record Transfer(MemberId target, CompletableFuture<ChangeOutcome> outcome) implements CoreInput {}

    /**
     * An event from another thread of the node.
     *
     * @param what the input for the core
     */
    record Report(SessionInput<Reply> what) implements CoreInput {}

    /**
     * A caller waits until no client request is open.
     *
     * @param drained completed then
     */
    record Drain(CompletableFuture<Void> drained) implements CoreInput {}
}
