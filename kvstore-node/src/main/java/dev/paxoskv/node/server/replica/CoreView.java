package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.server.replica.request.Failures;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state that the core last published.
 *
 * @param protocol the state of the protocol
 * @param sessionOpen whether the node can send writes
 * @param pendingWrites the number of writes of its clients without a result
 * @param pendingReads the number of unconfirmed reads of its clients
 * @param obstacle why it sends requests back; null if it does not
 */
record CoreView(
        PaxosNode.Status protocol,
        boolean sessionOpen,
        int pendingWrites,
        int pendingReads,
        @Nullable Obstacle obstacle) {

    /** Returns the current state; call it on the thread that owns the node. */
    static CoreView of(SessionNode<?> node) {
        return new CoreView(
                node.status(), node.isSessionOpen(), node.pendingWrites(), node.pendingReads(), node.obstacle());
    }

    /** Why the node is not ready although it has a leader; empty unless its state has stood still for long. */
    String standstill() {
        if (obstacle == null || !obstacle.lasting() || obstacle.cause() == Obstacle.Cause.CUT_OFF) {
            return "";
        }
        return obstacle.cause() == Obstacle.Cause.HUNG_DISK ? Failures.HUNG_DISK : Failures.STANDSTILL;
    }

    ClusterView clusterView(NodeStatus node) {
        Map<MemberId, ClusterView.Progress> peers = new HashMap<>();
        protocol.progress()
                .forEach((member, known) -> peers.put(
                        member,
                        new ClusterView.Progress(
                                known.chosenUpTo(),
                                known.durableUpTo(),
                                known.heard(),
                                known.version(),
                                known.keepsUp())));
        return new ClusterView(node, Optional.of(protocol.latest()), protocol.settled(), peers);
    }
}
