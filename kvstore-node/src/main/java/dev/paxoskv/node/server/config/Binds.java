package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.Listener.Security;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sockets on which the servers of a node listen.
 *
 * @param peers for other members
 * @param http the HTTP port; empty if the node has none, and serves REST on its client ports
 * @param clients for gRPC and etcd's HTTP endpoints
 * @param httpClients for etcd's HTTP endpoints, without gRPC
 * @param metrics only for metrics and probes
 */
public record Binds(
        List<Listener> peers,
        Optional<Listener> http,
        List<Listener> clients,
        List<Listener> httpClients,
        List<Listener> metrics) {
    static final String ALL_INTERFACES = "0.0.0.0";

    /**
     * Finds the sockets. Unless a setting lists URLs, they follow from the node's own addresses. {@code --listen} then names
     * the interface. Otherwise, the node listens on the loopback interface for a loopback address, and on all interfaces for
     * other hosts. A public host name might not belong to a local interface.
     *
     * @param hasClientTls whether the node has a certificate for clients
     * @param hasPeerTls whether it has one for peers
     * @throws ConfigException if a setting is invalid
     */
    static Binds of(Topology topology, NodeSettings settings, boolean hasClientTls, boolean hasPeerTls) {
        Optional<String> listen = settings.listen();
        listen.filter(host -> host.isBlank() || host.contains("/") || host.contains(" "))
                .ifPresent(host -> {
                    throw new ConfigException(
                            "--listen must be an address of this host, such as 10.0.0.1 or [fd00::1], got \"" + host
                                    + "\"");
                });
        boolean isOpen = (hasClientTls && hasPeerTls) || settings.insecure();
        String unnamed = isOpen || namesAllInterfaces(settings) || hasRemotePeers(topology, settings)
                ? ALL_INTERFACES
                : "localhost";
        Topology.Addresses self = topology.self();
        Binds binds = new Binds(
                settings.listenPeerUrls()
                        .map(urls -> ListenUrls.parse(urls, "listen-peer-urls", hasPeerTls))
                        .orElse(List.of(bind(self.peer(), listen, unnamed, hasPeerTls))),
                self.http().equals(self.grpc())
                        ? Optional.empty()
                        : Optional.of(bind(self.http(), listen, unnamed, hasClientTls)),
                settings.listenClientUrls()
                        .map(urls -> ListenUrls.parse(urls, "listen-client-urls", hasClientTls))
                        .orElse(List.of(bind(self.grpc(), listen, unnamed, hasClientTls))),
                ListenUrls.parse(
                        settings.listenClientHttpUrls().orElse(List.of()), "listen-client-http-urls", hasClientTls),
                ListenUrls.parse(settings.listenMetricsUrls().orElse(List.of()), "listen-metrics-urls", hasClientTls));
        binds.check();
        return binds;
    }

    private void check() {
        for (Listener peer : peers) {
            if (peer.isUnix() || peer.security() == Security.BOTH) {
                throw new ConfigException(
                        "listen-peer-urls cannot use " + peer + ": peers need a TCP port with either http or https");
            }
        }
        List<Listener> all = Stream.concat(withData(), metrics.stream()).toList();
        for (Listener each : all) {
            if (all.stream().filter(each::isSameSocket).count() > 1) {
                throw new ConfigException("the node would listen on " + each
                        + " twice; use different ports for peers, HTTP, clients and metrics");
            }
        }
    }

    private static Listener bind(Address own, Optional<String> listen, String unnamed, boolean hasTls) {
        String usual = own.isLoopback() ? own.host() : ALL_INTERFACES;
        return new Listener(
                listen.orElse(own.host().isEmpty() ? unnamed : usual),
                own.port(),
                hasTls ? Security.TLS : Security.PLAIN);
    }

    private static boolean namesAllInterfaces(NodeSettings settings) {
        return Stream.of(settings.addr(), settings.peerAddr(), settings.httpAddr(), settings.grpcAddr())
                .flatMap(Optional::stream)
                .map(String::strip)
                .anyMatch(text -> Hosts.isWildcard(Hosts.of(text)));
    }

    private static boolean hasRemotePeers(Topology topology, NodeSettings settings) {
        Stream<Address> listed = topology.nodes().stream()
                .filter(node -> node.label() != topology.label())
                .map(Topology.Addresses::peer);
        Stream<Address> seeds = ClusterSettings.seeds(settings).stream();
        return Stream.concat(listed, seeds).anyMatch(peer -> !peer.isLoopback());
    }

    /** Whether other machines can read or change data through a socket without TLS. */
    boolean exposePlaintext() {
        return withData().anyMatch(each -> isRemote(each) && isPlain(each));
    }

    /** Whether other machines can send requests without a client certificate. */
    boolean admitRemoteClients(boolean tlsRequiresCertificate) {
        return forClients().anyMatch(each -> isRemote(each) && (isPlain(each) || !tlsRequiresCertificate));
    }

    /** Whether the node has an HTTP port to which only this machine can connect. */
    boolean hasLocalHttp() {
        return http.filter(port -> !isRemote(port)).isPresent();
    }

    private Stream<Listener> forClients() {
        return Stream.concat(http.stream(), Stream.concat(clients.stream(), httpClients.stream()));
    }

    private Stream<Listener> withData() {
        return Stream.concat(peers.stream(), forClients());
    }

    private static boolean isPlain(Listener listener) {
        return listener.security() != Security.TLS;
    }

    private static boolean isRemote(Listener listener) {
        return !listener.isUnix() && !Hosts.isLoopback(listener.host());
    }
}
