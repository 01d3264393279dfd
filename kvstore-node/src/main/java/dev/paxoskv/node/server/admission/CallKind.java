package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.server.replica.request.Limit;

/** Each kind of call has a budget of its own, so that none can crowd out another. */
public enum CallKind {
    /** A call that the node answers as fast as it can. */
    SHORT(Limit.CALLS),
    /** A stream of keepalives, a streamed gRPC answer, or a call that waits for a lock or an election. */
    WAITING(Limit.WAITING_CALLS),
    /** A stream that follows keys, an election or the health of the node. */
    WATCH(Limit.WATCH_STREAMS);

    private final Limit limit;

    CallKind(Limit limit) {
        this.limit = limit;
    }

    /** Its label also names the budget in the metrics. */
    public Limit limit() {
        return limit;
    }
}
