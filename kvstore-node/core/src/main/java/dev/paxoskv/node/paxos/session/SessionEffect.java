package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.ChangeOutcome;

/**
 * The effects that a {@code SessionNode} requests from its driver, in order.
 *
 * @param <R> the reply type of the state machine
 */
public sealed interface SessionEffect<R> {

    /**
     * An effect of the protocol, except those for reads and rejections.
     *
     * @param effect the effect
     */
    record Protocol<R>(Effect effect) implements SessionEffect<R> {}

    /**
     * A client's write has a result.
     *
     * @param request the number of the request
     * @param outcome the result
     */
    record WriteSettled<R>(long request, WriteOutcome<R> outcome) implements SessionEffect<R> {}

    /**
     * A client's read can be served from the published state now.
     *
     * @param request the number of the request
     */
    record ReadReady<R>(long request) implements SessionEffect<R> {}

    /**
     * A client's read could not be confirmed.
     *
     * @param request the number of the request
     * @param failure the reason
     */
    record ReadFailed<R>(long request, Failure failure) implements SessionEffect<R> {}

    /**
     * The response to an administrator's request.
     *
     * @param request the number of the request
     * @param outcome the outcome
     */
    record Changed<R>(long request, ChangeOutcome outcome) implements SessionEffect<R> {}

    /** The result of a write. */
    sealed interface WriteOutcome<R> {

        /**
         * Chosen and applied on this node.
         *
         * @param reply the reply of the state machine
         */
        record Done<R>(R reply) implements WriteOutcome<R> {}

        /**
         * It had no effect and never will.
         *
         * @param failure the reason
         */
        record NotDone<R>(Failure failure) implements WriteOutcome<R> {}

        /** The deadline has passed, but the write may still take effect. */
        record Unknown<R>() implements WriteOutcome<R> {}
    }

    /** Why a request was not served. */
    enum Failure {
        /** No leader was reached before the deadline. */
        NO_LEADER,
        /** This node has a leader, but has not applied enough of the log since its start to open its session. */
        CATCHING_UP,
        /** This node has an obstacle, and the client repeats the request at another member. */
        SENT_BACK,
        /** This node was removed from its cluster. */
        REMOVED,
        /** A queue is full: retry later, with fewer requests. */
        OVERLOADED
    }
}
