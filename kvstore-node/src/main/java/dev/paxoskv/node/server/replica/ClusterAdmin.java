package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster as an administrator sees and changes it. Every node accepts every request; the leader executes it.
 *
 * <p>Thread-safe; no call blocks. Futures complete on a thread of the node, which must not be blocked. They fail with a
 * {@code RequestException}.
 */
public interface ClusterAdmin {

    /** Returns the cluster as this node currently knows it, without waiting. */
    ClusterView view();

    /**
     * Returns the cluster once this node has learned everything that was chosen before the call. So the configuration is not
     * older than any acknowledged change. Needs a quorum.
     */
    CompletableFuture<ClusterView> confirmed();

    /**
     * Changes the configuration. There is one change at a time: the next one is rejected until this one is settled.
     *
     * @param expectedEpoch the epoch of the configuration to change; the change is rejected if there is another one
     * @param change the change
     * @return the outcome. It is {@link ChangeOutcome.Unknown} if there was no response in time: then check the epoch of the
     *     configuration
     */
    CompletableFuture<ChangeOutcome> change(long expectedEpoch, Change change);

    /**
     * Transfers the leadership.
     *
     * @param target the new leader; {@link MemberId#NONE} for the best follower
     * @return the outcome; immediately successful if the target is already the leader
     */
    CompletableFuture<ChangeOutcome> transfer(MemberId target);
}
