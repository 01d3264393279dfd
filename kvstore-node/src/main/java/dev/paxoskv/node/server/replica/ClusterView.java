package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Map;
import java.util.Optional;

/**
 * A node's view of its cluster at one moment.
 *
 * @param node the node itself
 * @param configuration the newest configuration that the node knows to be chosen; empty before it has a cluster
 * @param configCommitted whether that configuration is in force and a majority of its voters has everything that was
 *     chosen before it. Then the next change can start
 * @param peers on the leader, the progress of the other members; empty elsewhere
 */
public record ClusterView(
        NodeStatus node,
        Optional<Configuration> configuration,
        boolean configCommitted,
        Map<MemberId, Progress> peers) {

    /** Copies the progress. */
    public ClusterView {
        peers = Map.copyOf(peers);
    }

    /** The epoch of the configuration; 0 before there is one. */
    public long epoch() {
        return configuration.map(Configuration::epoch).orElse(0L);
    }

    /** The feature level of the log; 0 before there is a configuration. */
    public int featureLevel() {
        return configuration.map(Configuration::featureLevel).orElse(0);
    }

    /**
     * The progress of a member, as it last reported it to the leader.
     *
     * @param commitIndex the last log index that it knows to be committed, with all before it
     * @param durableIndex the part of it that its disk has
     * @param heard whether it responded recently
     * @param version the newest protocol version that it and the leader support; 0 if unknown
     * @param keepsUp whether it has caught up, and its disk and its links do not make it much slower than the leader
     */
    public record Progress(long commitIndex, long durableIndex, boolean heard, int version, boolean keepsUp) {}
}
