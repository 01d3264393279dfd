package dev.paxoskv.node.paxos.formation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A static list of nodes, by label. Two lists match if they have the same labels at the same peer addresses. An address
 * without a host matches any address with its port, because a node may not know its own host. The other fields are not
 * compared.
 *
 * @param peers the lines, ascending by label
 */
public record PeerList(List<ListedPeer> peers) {

    /**
     * Sorts the lines.
     *
     * @throws IllegalArgumentException if there are none, or if two have the same label
     */
    public PeerList {
        List<ListedPeer> ordered = new ArrayList<>(peers);
        ordered.sort(Comparator.comparingInt(ListedPeer::label));
        peers = List.copyOf(ordered);
        if (peers.isEmpty()) {
            throw new IllegalArgumentException("a list must have at least one node");
        }
        if (peers.stream().map(ListedPeer::label).distinct().count() != peers.size()) {
            throw new IllegalArgumentException("two nodes of a list have the same label: " + peers);
        }
    }

    /** The label of the node that creates the genesis. */
    public int lowestLabel() {
        return peers.getFirst().label();
    }

    /** Returns the line with this label, if there is one. */
    public Optional<ListedPeer> line(int label) {
        return peers.stream().filter(peer -> peer.label() == label).findFirst();
    }

    /** Combines both lists, with every host that one of them knows; empty if they do not match. */
    public Optional<PeerList> merge(PeerList other) {
        if (peers.size() != other.peers.size()) {
            return Optional.empty();
        }
        List<ListedPeer> merged = new ArrayList<>();
        for (int i = 0; i < peers.size(); i++) {
            ListedPeer mine = peers.get(i);
            ListedPeer theirs = other.peers.get(i);
            if (mine.label() != theirs.label() || !agree(mine.peer(), theirs.peer())) {
                return Optional.empty();
            }
            merged.add(ListedPeer.host(mine.peer()).isEmpty() ? theirs : mine);
        }
        return Optional.of(new PeerList(merged));
    }

    private static boolean agree(String a, String b) {
        String hostA = ListedPeer.host(a);
        String hostB = ListedPeer.host(b);
        return ListedPeer.port(a).equals(ListedPeer.port(b))
                && (hostA.isEmpty() || hostB.isEmpty() || ListedPeer.same(a, b));
    }

    /** Returns the list as text: {@code 1=host:port, 2=host:port}. */
    @Override
    public String toString() {
        return peers.stream().map(peer -> peer.label() + "=" + peer.peer()).collect(Collectors.joining(", "));
    }
}
