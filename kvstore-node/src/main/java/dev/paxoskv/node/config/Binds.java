package dev.paxoskv.node.config;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses on which the servers of a node listen.
 *
 * @param peer for other members
 * @param http for HTTP clients
 * @param grpc for gRPC clients
 */
public record Binds(Address peer, Address http, Address grpc) {
    private static final String ALL_INTERFACES = "0.0.0.0";

    /**
     * Finds the addresses for a node's own addresses. {@code --listen} names the interface for all of them. Otherwise, the
     * node listens on the loopback interface for a loopback address, and on all interfaces for other hosts. A public
     * host name might not belong to a local interface.
     *
     * @param isOpen whether an address without a host means all interfaces; otherwise it means the loopback interface, unless
     *     the node has to reach nodes on other machines
     * @throws ConfigException if {@code --listen} is invalid
     */
    static Binds of(Topology topology, NodeSettings settings, boolean isOpen) {
        Optional<String> listen = settings.listen();
        listen.filter(host -> host.isBlank() || host.contains("/") || host.contains(" "))
                .ifPresent(host -> {
                    throw new ConfigException(
                            "--listen must be an address of this host, such as 10.0.0.1 or [fd00::1], got \"" + host
                                    + "\"");
                });
        String unnamed = isOpen || namesAllInterfaces(settings) || hasRemotePeers(topology, settings)
                ? ALL_INTERFACES
                : "localhost";
        Topology.Addresses self = topology.self();
        return new Binds(
                bind(self.peer(), listen, unnamed),
                bind(self.http(), listen, unnamed),
                bind(self.grpc(), listen, unnamed));
    }

    private static Address bind(Address own, Optional<String> listen, String unnamed) {
        String usual = own.isLoopback() ? own.host() : ALL_INTERFACES;
        return new Address(listen.orElse(own.host().isEmpty() ? unnamed : usual), own.port());
    }

    private static boolean namesAllInterfaces(NodeSettings settings) {
        return Stream.of(settings.addr(), settings.peerAddr(), settings.httpAddr(), settings.grpcAddr())
                .flatMap(Optional::stream)
                .map(String::strip)
                .anyMatch(text -> text.startsWith(ALL_INTERFACES + ":") || text.startsWith("[::]:"));
    }

    private static boolean hasRemotePeers(Topology topology, NodeSettings settings) {
        Stream<Address> listed = topology.nodes().stream()
                .filter(node -> node.label() != topology.label())
                .map(Topology.Addresses::peer);
        Stream<Address> seeds = ClusterSettings.seeds(settings).stream();
        return Stream.concat(listed, seeds).anyMatch(peer -> !peer.isLoopback());
    }

    /** Whether other machines can connect to one of the ports. */
    boolean areBeyondLoopback() {
        return !(peer.isLoopback() && http.isLoopback() && grpc.isLoopback());
    }
}
