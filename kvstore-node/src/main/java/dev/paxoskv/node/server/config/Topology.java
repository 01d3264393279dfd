package dev.paxoskv.node.server.config;

import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The number and addresses of this node, and those of the other nodes that it was given.
 *
 * @param label this node's number, from 1
 * @param data its data directory
 * @param nodes all nodes including this one, by label
 */
public record Topology(int label, Path data, List<Addresses> nodes) {
    /** The difference between the HTTP port and the peer port, and between the client gRPC port and the HTTP port. */
    static final int PORT_STEP = 1000;

    /**
     * The addresses of a node.
     *
     * @param label its number
     * @param peer for its peers
     * @param http for HTTP clients; equal to the next one if the node has no HTTP port
     * @param grpc for gRPC clients
     */
    public record Addresses(int label, Address peer, Address http, Address grpc) {

        /** Returns all three addresses for a peer address: HTTP at port + 1000, client gRPC at port + 2000. */
        static Addresses fromPeer(int label, Address peer) {
            String node = "node " + label;
            return new Addresses(
                    label,
                    peer,
                    peer.plus(PORT_STEP, "the HTTP port of " + node),
                    peer.plus(2 * PORT_STEP, "the client gRPC port of " + node));
        }

        /** Returns all three addresses for a client gRPC address. */
        static Addresses fromGrpc(int label, Address grpc) {
            return fromPeer(label, grpc.plus(-2 * PORT_STEP, "the peer port of node " + label))
                    .withGrpc(grpc);
        }

        /** Returns the addresses of another node whose ports for clients are unknown. */
        static Addresses onlyPeer(int label, Address peer) {
            return new Addresses(label, peer, peer, peer);
        }

        private boolean isOnlyPeer() {
            return equals(onlyPeer(label, peer));
        }

        private List<Address> sockets() {
            return http.equals(grpc) ? List.of(peer, grpc) : List.of(peer, http, grpc);
        }

        Addresses withHttp(Address other) {
            return new Addresses(label, peer, other, grpc);
        }

        Addresses withGrpc(Address other) {
            return new Addresses(label, peer, http, other);
        }

        ListedPeer listed() {
            return isOnlyPeer()
                    ? new ListedPeer(label, peer.toString(), "", "")
                    : new ListedPeer(label, peer.toString(), http.toString(), grpc.toString());
        }
    }

    /**
     * Sorts the nodes and checks for contradictions.
     *
     * @throws ConfigException if a label or an address occurs twice, or if this node is missing
     */
    public Topology {
        nodes = nodes.stream().sorted(Comparator.comparingInt(Addresses::label)).toList();
        Set<Integer> labels = new HashSet<>();
        Set<Address> addresses = new HashSet<>();
        for (Addresses node : nodes) {
            if (node.label() < 1) {
                throw new ConfigException("a node's number must be 1 or more, got " + node.label());
            }
            if (!labels.add(node.label())) {
                throw new ConfigException("node " + node.label() + " is listed twice; give every node its own number");
            }
            Set<Integer> ports = new HashSet<>();
            for (Address address : node.isOnlyPeer() && node.label() != label ? List.of(node.peer()) : node.sockets()) {
                if (!ports.add(address.port())) {
                    throw new ConfigException("node " + node.label() + " uses port " + address.port()
                            + " twice; use different ports for peers, HTTP and client gRPC");
                }
                if (!addresses.add(address)) {
                    throw new ConfigException("the address " + address + " is used twice, the second time by node "
                            + node.label() + "; use different addresses for all nodes and interfaces");
                }
            }
        }
        if (!labels.contains(label)) {
            throw new ConfigException("node " + label + " is not among the listed nodes " + labels);
        }
    }

    /** Returns the addresses of this node. */
    public Addresses self() {
        return nodes.stream().filter(node -> node.label() == label).findFirst().orElseThrow();
    }

    /** Returns the list that forms the cluster. */
    public List<ListedPeer> listed() {
        return nodes.stream().map(Addresses::listed).toList();
    }
}
