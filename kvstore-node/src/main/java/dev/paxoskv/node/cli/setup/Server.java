package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.Address;
import java.util.Collections;
import java.util.List;

/**
 * A server of the cluster.
 *
 * @param peer the address of its peer port, from which the other two ports follow
 */
record Server(String name, Address peer) {
    private static final int PEER_PORT = 3000;
    private static final int HTTP_OFFSET = 1000;
    private static final int GRPC_OFFSET = 2000;

    /** Reads {@code NAME=HOST[:PORT]}. */
    static Server parse(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2 || text.contains(",") || text.contains("/")) {
            throw usage("invalid server \"" + text + "\": expected NAME=HOST or NAME=HOST:PORT, such as"
                    + " n1=n1.example.org, with spaces between the servers");
        }
        return new Server(Names.of("server", parts[0]), peerAddress(parts[1]));
    }

    /** Reads {@code HOST[:PORT]}. An IPv6 address needs brackets only before a port. */
    static Address peerAddress(String text) {
        boolean hasPort = !Hosts.isIpAddress(text) && !Hosts.of(text).equals(text);
        var _ = Names.host(hasPort ? Hosts.of(text) : text);
        try {
            Address peer = Address.parse(hasPort ? text : Hosts.join(text, PEER_PORT), "a peer address");
            if (peer.port() > Address.LAST_PORT - GRPC_OFFSET) {
                throw usage("invalid peer address \"" + text + "\": the port must be at most "
                        + (Address.LAST_PORT - GRPC_OFFSET) + ", because the gRPC port is 2000 above it");
            }
            return peer;
        } catch (ConfigException invalid) {
            throw usage(String.valueOf(invalid.getMessage()));
        }
    }

    /** Fails unless these servers can be members of one cluster. */
    static void requireCompatible(List<Server> servers) {
        for (int i = 0; i < servers.size(); i++) {
            servers.subList(0, i).forEach(servers.get(i)::requireCompatible);
        }
    }

    private void requireCompatible(Server earlier) {
        // Some file systems ignore the case.
        if (name.equalsIgnoreCase(earlier.name)) {
            throw usage("there is a server " + earlier.name + " already; give each server its own name");
        }
        String both = "the servers " + earlier.name + " (" + earlier.peer + ") and " + name + " (" + peer + ")";
        if (!Collections.disjoint(addresses(), earlier.addresses())) {
            throw usage(both + " would use the same port; give each server its own host");
        }
        if (peer.isLoopback() != earlier.peer.isLoopback()) {
            throw usage(both + " cannot reach each other, because only one has a loopback address");
        }
    }

    private List<Address> addresses() {
        return List.of(peer, http(), peer.plus(GRPC_OFFSET, "the gRPC port"));
    }

    Address http() {
        return peer.plus(HTTP_OFFSET, "the HTTP port");
    }

    String url() {
        return "https://" + http();
    }
}
