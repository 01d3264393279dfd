package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The replicated store for the client interfaces of a node. Every node serves every request, whether it is the leader or
 * not.
 *
 * <p>Thread-safe; no call blocks. Futures complete on a thread of the node, which must not be blocked: run long tasks on
 * another thread. They fail with a {@code RequestException} that says whether the request may have taken effect. Cancel a
 * future when the client has given up: if the node has not started the request, it skips it.
 */
public interface ReplicatedStore {

    /**
     * Executes an operation once, in the order of the log.
     *
     * @param operation the operation
     * @return the reply, after the operation was applied on this node; a {@link Reply.Failure} is a reply of the store and
     *     had no effect
     */
    CompletableFuture<Reply> write(Operation operation);

    /**
     * Like {@link #write}, for a client that repeats a rejected write at another member. If the write meets an {@link #obstacle}
     * before it has left this node, it fails without an effect.
     */
    default CompletableFuture<Reply> writeUnlessObstructed(Operation operation) {
        return write(operation);
    }

    /** The same for a linearizable read. */
    default CompletableFuture<ReadView> readUnlessObstructed(Principal reader) {
        return read(Consistency.LINEARIZABLE, reader);
    }

    /** Why this node cannot make progress while other members may; null if nothing shows that. Cheap. */
    default @Nullable Obstacle obstacle() {
        return null;
    }

    /** The lasting fault of this node; null if it has none. */
    default @Nullable Impairment impairment() {
        return null;
    }

    /**
     * Returns a state to read from.
     *
     * @param consistency the required consistency
     * @return the state, which does not change any more
     */
    default CompletableFuture<ReadView> read(Consistency consistency) {
        return read(consistency, Principal.NODE);
    }

    /**
     * A state for a client, which rejects what the client may not read.
     *
     * @param consistency the required consistency of the state
     * @param reader the client
     */
    CompletableFuture<ReadView> read(Consistency consistency, Principal reader);

    /** The users and roles as this node knows them; never waits. */
    AuthState auth();

    /** The newest state of this node, only to schedule requests, because it may be damaged; null if it has none. Never waits. */
    default @Nullable ReadView applied() {
        return null;
    }

    /** Returns the current status of this node, without waiting. */
    NodeStatus status();

    /** Why this node serves no client; null if it does. The node itself can still read its stale state. Very cheap. */
    default @Nullable Exclusion exclusion() {
        return null;
    }

    /**
     * Null unless this node holds its answers, because it waits for a majority to confirm its data. The future completes
     * within seconds; ask again then, and then for the {@link #exclusion}. Very cheap.
     */
    default @Nullable CompletableFuture<?> hold() {
        return null;
    }

    /** Whether this node is about to join, or has joined and still waits for its first data. Cheap. */
    default boolean isEmptyNewcomer() {
        return false;
    }

    /** Whether the node is out because its files are missing. Its state does not change any more. */
    default boolean lacksFiles() {
        Exclusion exclusion = exclusion();
        return exclusion != null && exclusion.cause() == Exclusion.Cause.FILES_MISSING;
    }

    /** Ends this node's alarm of the data quota, and returns whether there was one. */
    default boolean disarm() {
        return false;
    }

    /** Returns the stages of a request and their times, for the log; empty if unknown. */
    static String stages(@Nullable CompletableFuture<?> answer) {
        return answer instanceof RequestFuture<?> request ? request.stages() : "";
    }

    /** The consistency of a read. */
    enum Consistency {
        /** The state contains every write that any node acknowledged before the read. Needs a quorum. */
        LINEARIZABLE,
        /** The state that this node has applied. Needs no other node, and may be old. */
        STALE
    }
}
