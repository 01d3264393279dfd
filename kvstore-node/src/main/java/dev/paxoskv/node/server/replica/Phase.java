package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import org.jspecify.annotations.Nullable;

/** The state of a replica, which only moves forward. Thread-safe. */
final class Phase {
    private volatile Now now = new Now(State.STARTING, "the node is starting");

    /**
     * The current state.
     *
     * @param state the state
     * @param detail why it rejects requests; empty if it does not
     * @param code the code of the detail; null if it has none
     */
    record Now(State state, String detail, @Nullable DetailCode code) {
        Now(State state, String detail) {
            this(state, detail, null);
        }

        Now because(DetailCode cause) {
            return new Now(state, cause.text(), cause);
        }

        /** A replica that rejects requests has an obstacle. Only the core can tell whether its state is stale. */
        @Nullable Obstacle obstacle() {
            Obstacle.Cause cause = switch (state) {
                case STARTING, UNFORMED -> Obstacle.Cause.STARTING;
                case SERVING, REPAIRING -> Obstacle.Cause.CATCHING_UP;
                case REMOVED, STOPPING, FAILED -> Obstacle.Cause.STOPPING;
            };
            return detail.isEmpty() ? null : new Obstacle(cause, false);
        }
    }

    Now now() {
        return now;
    }

    /** Moves to a later state; returns false if the state is already the same or a later one. */
    synchronized boolean enter(State next, String detail) {
        if (next.compareTo(now.state()) <= 0) {
            return false;
        }
        now = new Now(next, detail);
        return true;
    }
}
