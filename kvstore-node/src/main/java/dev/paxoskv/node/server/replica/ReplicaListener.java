package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.ElectionCause;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.function.Consumer;

/** Receives the events of a replica, for metrics. Called on the replica's threads; must not block or throw. */
public interface ReplicaListener {

    /** Ignores all events. */
    ReplicaListener NONE = new ReplicaListener() {};

    /**
     * This node's view of the leadership changed.
     *
     * @param role the new role of this node
     * @param leader the ballot that it follows
     */
    default void leadershipChanged(Role role, Ballot leader) {}

    /**
     * This node follows or prepares a new ballot. Called once for the ballot, after {@link #leadershipChanged}.
     *
     * @param cause the ballot, and why it replaced the previous one
     * @param reason the same in words, such as "n1 did not respond for 320 ms"
     */
    default void election(ElectionCause cause, String reason) {}

    /**
     * The core did not run in time, and has dropped ticks.
     *
     * @param ticks their number
     */
    default void ticksDropped(long ticks) {}

    /**
     * Every slot up to this one is applied.
     *
     * @param slot the slot
     */
    default void applied(long slot) {}

    /** A command has taken effect. Runs for each one, also when the log is applied again after a start. */
    default void executed(Operation command, Reply reply) {}

    /**
     * The configurations that this node uses have changed. Also called at the start. Runs in a round of the core; must not
     * block.
     *
     * @param lastSettled the last settled one, whose members are still needed
     * @param latest the newest one known to be chosen: the same or a later one
     */
    default void configurationChanged(Configuration lastSettled, Configuration latest) {}

    /**
     * A snapshot of another member was installed.
     *
     * @param slot the last slot of the snapshot
     */
    default void installed(long slot) {}

    /** Whether clients wait for changes at this node, so that it needs each entry at once. */
    default boolean hasWatchers() {
        return false;
    }

    /** The replica has evidence for the decision whether the node may serve. It must be known when this returns. */
    default void evidence(Consumer<Standing> evidence) {}
}
