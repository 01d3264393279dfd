package dev.paxoskv.node.api.limits;

/** Each kind of call has a budget of its own, so that none can crowd out another. */
public enum CallKind {
    /** A call that the node answers as fast as it can. */
    SHORT("calls"),
    /** A stream of keepalives, a streamed gRPC answer, or a call that waits for a lock or an election. */
    WAITING("waiting_calls"),
    /** A stream that follows keys, an election or the health of the node. */
    WATCH("watch_streams");

    private final String budget;

    CallKind(String budget) {
        this.budget = budget;
    }

    /** The name of its budget in the metrics. */
    String budget() {
        return budget;
    }
}
