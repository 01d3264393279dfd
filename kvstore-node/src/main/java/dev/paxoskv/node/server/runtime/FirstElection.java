package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Delays the start of HTTP until the node has a leader. After a failure of all nodes, they start at once and share few
 * processors, which the election needs first. The only member of a cluster does not wait, because it competes with no other
 * node.
 */
final class FirstElection {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private FirstElection() {}

    /**
     * Waits until the node is ready, or until something else than an election prevents this.
     *
     * @param status returns the current status of the node
     * @param limit the maximum time
     */
    static void await(Supplier<NodeStatus> status, Duration limit) {
        long start = System.nanoTime();
        while (isPending(status.get()) && System.nanoTime() - start < limit.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean isPending(NodeStatus status) {
        boolean isServing = status.state() == State.SERVING && status.detail().isEmpty();
        boolean isAlone = status.members().size() == 1;
        return status.state() == State.STARTING || (isServing && !isAlone && !status.isReady());
    }
}
