package dev.paxoskv.node.server.config;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.server.config.Topology.Addresses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster given by names and peer addresses: {@code a=host:3000,b=host:3001}. The nodes are numbered in the order of their
 * names, so that the order of the list does not matter. Each node knows only its own addresses for clients.
 */
final class NamedMembers {
    private static final int MAX_URL = 1024;

    private NamedMembers() {}

    /**
     * Creates a topology. This node's own name and address replace those of an outdated list.
     *
     * @throws ConfigException if the list is invalid, or the name or address of this node is missing
     */
    static Topology read(String list, NodeSettings settings, Path data) {
        SortedMap<String, Address> peers = parse(list);
        String name = settings.name().orElse("");
        Address listed = peers.get(name);
        Address own = settings.peerAddr()
                .map(text -> Address.parse(text, "--peer-addr"))
                .orElse(listed);
        if (own == null || name.isEmpty()) {
            throw new ConfigException(
                    "--name must be one of the listed members " + peers.keySet() + ", got \"" + name + "\"");
        }
        if (!own.equals(listed)) {
            peers.values().remove(own);
            peers.put(name, own);
        }
        List<Addresses> nodes = new ArrayList<>();
        peers.forEach((member, peer) -> {
            int label = nodes.size() + 1;
            if (peer.host().isEmpty() && !member.equals(name)) {
                throw new ConfigException("the member " + member + " has no host: use " + member + "=host" + peer);
            }
            nodes.add(member.equals(name) ? own(label, peer, settings) : Addresses.onlyPeer(label, peer));
        });
        return new Topology(peers.headMap(name).size() + 1, data, nodes);
    }

    /** Returns the problem if the settings have a list that lacks this node, and so cannot found its cluster. */
    static Optional<String> omission(NodeSettings settings, Address own) {
        String name = settings.name().orElse("");
        return settings.cluster()
                .members()
                .map(NamedMembers::parse)
                .filter(peers -> !own.equals(peers.get(name)))
                .map(peers -> "the list of members " + peers + " lacks " + name + "=" + own
                        + "; correct the list, or the name or peer address of this node");
    }

    /** Returns the addresses of this node. With URLs to listen on, it has one address for all clients, and no HTTP port. */
    static Addresses own(int label, Address peer, NodeSettings settings) {
        if (settings.listenClientUrls().isEmpty()) {
            return Addresses.fromPeer(label, peer);
        }
        Address clients = settings.grpcAddr()
                .or(() -> firstAddress(settings))
                .map(text -> Address.parse(text, "the address for clients"))
                .orElseGet(() -> Addresses.fromPeer(label, peer).grpc());
        return new Addresses(label, peer, clients, clients);
    }

    /** Returns the URLs that etcd's clients get; empty if they follow from the address. */
    static List<String> clientUrls(NodeSettings settings) {
        List<String> urls = settings.advertiseClientUrls().orElse(List.of());
        if (urls.size() > Member.MAX_CLIENT_URLS || urls.stream().anyMatch(url -> url.length() > MAX_URL)) {
            throw new ConfigException("advertise-client-urls can have " + Member.MAX_CLIENT_URLS + " URLs of " + MAX_URL
                    + " characters at most");
        }
        ListenUrls.parse(urls, "advertise-client-urls", true);
        return urls.stream().map(String::strip).distinct().toList();
    }

    private static Optional<String> firstAddress(NodeSettings settings) {
        List<String> urls = Stream.concat(
                        clientUrls(settings).stream(), settings.listenClientUrls().orElse(List.of()).stream())
                .toList();
        return ListenUrls.parse(urls, "listen-client-urls", true).stream()
                .filter(socket -> socket.port() > 0)
                .map(socket -> Hosts.join(socket.host(), socket.port()))
                .findFirst();
    }

    private static SortedMap<String, Address> parse(String list) {
        SortedMap<String, Address> peers = new TreeMap<>();
        for (String entry : list.split(",", -1)) {
            if (entry.isBlank()) {
                continue;
            }
            String[] parts = entry.strip().split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty()) {
                throw new ConfigException("paxoskv.cluster.members must be a list such as a=host:3000,b=host:3001; \""
                        + entry + "\" has no name");
            }
            if (peers.put(parts[0], Address.parse(parts[1], "the address of " + parts[0])) != null) {
                throw new ConfigException("the member " + parts[0] + " is listed twice; give it one peer address");
            }
        }
        return peers;
    }
}
