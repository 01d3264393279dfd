package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Administration of a single node, with or without a cluster. Thread-safe. */
public interface NodeAdmin {

    /** Returns the identity of this node. Does not block. */
    NodeIdentity identity();

    /** Whether other machines can send requests to a client port without a client certificate. */
    boolean admitsRemoteClientsWithoutCertificate();

    /**
     * Whether etcd's strict check of changes counts on this member: it has been connected for some seconds. Always true if
     * the check is off.
     */
    boolean isSteady(MemberId member);

    /** Whether a member is this node, or has accepted a connection of it that is still open. */
    boolean isConnected(MemberId member);

    /**
     * Asks another node for its identity before it is added or moved.
     *
     * @param peerAddress host:port of its peer port
     * @return its response; fails with a {@code RequestException} if there is none within some seconds
     */
    CompletableFuture<NodeIdentity> identify(String peerAddress);

    /**
     * Makes this node the first member of a new cluster. Only works for a node in managed mode that has no cluster.
     * Repeating it with the same ids changes nothing. Blocks until the cluster is durable.
     *
     * @param cluster the new cluster's id
     * @param member the expected member id; must be this node's own
     */
    Bootstrap bootstrap(ClusterId cluster, MemberId member);

    /**
     * Starts to read all stored data of this node, to find damage. Does not wait for the end.
     *
     * @throws RequestException if the data is not open yet
     */
    void scrub();

    /**
     * The identity of a node.
     *
     * @param member its member id, which belongs to its data directory
     * @param name its name
     * @param peerAddress host:port for its peers; without a host if the node does not know it
     * @param httpAddress host:port for REST clients
     * @param grpcAddress host:port for gRPC clients
     * @param cluster the cluster that it belongs to; empty if it has none
     */
    record NodeIdentity(
            MemberId member,
            String name,
            String peerAddress,
            String httpAddress,
            String grpcAddress,
            Optional<ClusterId> cluster) {}

    /** The result of a bootstrap. */
    sealed interface Bootstrap {

        /**
         * The cluster exists durably, since now or since an earlier call.
         *
         * @param cluster its id
         */
        record Done(ClusterId cluster) implements Bootstrap {}

        /**
         * The request was rejected.
         *
         * @param text the reason, and what to do about it
         */
        record Rejected(String text) implements Bootstrap {}
    }
}
