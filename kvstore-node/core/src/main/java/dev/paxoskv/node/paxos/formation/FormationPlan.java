package dev.paxoskv.node.paxos.formation;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings for forming or joining a cluster. Once the node has a cluster, only the addresses are used, to find
 * members.
 *
 * @param mode the ways in which the node may form or join a cluster
 * @param name its name, unique in a cluster
 * @param label its number in the list
 * @param list the nodes that form the cluster, including itself; only itself if none are configured
 * @param seeds peer addresses of further nodes that may know a cluster
 * @param alpha the window of a genesis that it creates, in slots
 */
public record FormationPlan(Mode mode, String name, int label, PeerList list, List<String> seeds, int alpha) {

    /** The maximum number of seeds. */
    public static final int MAX_SEEDS = 64;

    /**
     * Validates the plan.
     *
     * @throws IllegalArgumentException if the list does not have the label, or if there are more than
     *     {@link #MAX_SEEDS} seeds. Also if the node could never get a cluster: it may only join one, but has no
     *     address to ask
     */
    public FormationPlan {
        seeds = List.copyOf(seeds);
        if (list.line(label).isEmpty()) {
            throw new IllegalArgumentException("node " + label + " is missing in the list " + list);
        }
        if (alpha < 1) {
            throw new IllegalArgumentException("alpha must be at least 1, got " + alpha);
        }
        if (seeds.size() > MAX_SEEDS) {
            throw new IllegalArgumentException("there are " + seeds.size() + " seeds, but the limit is " + MAX_SEEDS);
        }
        if (mode == Mode.JOIN && seeds.isEmpty() && list.peers().size() == 1) {
            throw new IllegalArgumentException("a node that joins needs the address of a member: configure seeds");
        }
    }

    /** The ways in which a node may form or join a cluster. */
    public enum Mode {
        /** Form a cluster with the nodes of its list, or join an existing one. */
        STATIC,
        /** Join an existing cluster. */
        JOIN,
        /** Be bootstrapped by an administrator as the first member of a new cluster, or join an existing one. */
        MANAGED
    }

    /** Returns the node's own line of the list. */
    public ListedPeer own() {
        return list.line(label).orElseThrow();
    }

    /** The peer addresses of the other listed nodes, and the seeds. */
    public List<String> contacts() {
        return Stream.concat(list.peers().stream().map(ListedPeer::peer), seeds.stream())
                .filter(address -> !ListedPeer.same(address, own().peer()))
                .toList();
    }

    boolean isCoordinator() {
        return mode == Mode.STATIC && label == list.lowestLabel();
    }
}
