package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.client.internal.wire.AdminWire.ClassRule;
import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.client.internal.wire.MemberWire.NewMember;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Administers nodes. Each call ends within the timeout of a request. If a node does not answer, the result is empty or a
 * {@link Reply} with the error, never an exception. Thread-safe.
 */
public interface NodeAdmin {

    /** Requests the status of all these nodes concurrently. The result omits nodes that do not answer. */
    Map<NodeAddress, AdminWire.Status> statuses(List<NodeAddress> nodes);

    /** The configuration, confirmed by a quorum after the call began. */
    Optional<Cluster> confirmed(NodeAddress node);

    /** Makes an empty node the first member of a new cluster. */
    Reply bootstrap(NodeAddress node, String clusterId, String memberId);

    Reply addLearner(NodeAddress node, long expectedEpoch, NewMember member);

    Reply promote(NodeAddress node, long expectedEpoch, String memberId);

    Reply remove(NodeAddress node, long expectedEpoch, String memberId);

    Reply transferLeader(NodeAddress node, String memberId);

    /** Sets the placement of the node, if it is this member. */
    Reply place(NodeAddress node, String memberId, Placed placement);

    /** What the archiver at the IP address of a pod reports. */
    Optional<ArchiverStatus> archiver(String host);

    /** How far the move from an etcd is, confirmed by a quorum. */
    Optional<FollowProgress> follow(NodeAddress node);

    /** The users and roles of the cluster. */
    NodeUsers users();

    /** The classes of requests. Also empty if the node has a version without classes. */
    Optional<List<ClassRule>> classes(NodeAddress node);

    Reply setClass(NodeAddress node, ClassRule rule);

    Reply removeClass(NodeAddress node, String name);

    /**
     * The result of a change.
     *
     * @param done whether the node made the change
     * @param text the error from the node; empty on success
     */
    record Reply(boolean done, String text) {

        public static final Reply DONE = new Reply(true, "");

        public static Reply rejected(String text) {
            return new Reply(false, text);
        }
    }
}
