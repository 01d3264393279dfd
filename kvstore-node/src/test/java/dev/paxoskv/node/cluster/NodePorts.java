package dev.paxoskv.node.cluster;

import dev.paxoskv.client.internal.input.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The host and the ports of one node. Free loopback ports are below the range for outgoing connections, so no connection
 * takes them while the node is down. Other tests do not get them either, see {@link PortReservations}.
 */
public record NodePorts(String host, int peer, int http, int grpc) {
    static final String HOST = "127.0.0.1";

    private static final int FIRST = 20_000;
    private static final int LAST = 32_000;

    /** Finds free ports for this number of nodes. */
    public static List<NodePorts> free(int nodes) {
        List<Integer> free = freePorts(3 * nodes);
        List<NodePorts> ports = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            ports.add(new NodePorts(HOST, free.get(3 * i), free.get(3 * i + 1), free.get(3 * i + 2)));
        }
        return ports;
    }

    /** The same free ports at 127.0.0.11, 127.0.0.12 and so on, which Linux has without any setup. */
    public static List<NodePorts> atOwnHosts(int nodes) {
        NodePorts free = free(1).getFirst();
        return IntStream.range(0, nodes)
                .mapToObj(index -> new NodePorts("127.0.0." + (11 + index), free.peer, free.http, free.grpc))
                .toList();
    }

    private static List<Integer> freePorts(int count) {
        List<Integer> found = new ArrayList<>();
        for (int attempt = 0; attempt < 1000 && found.size() < count; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST, LAST);
            if (PortReservations.reserve(port) && isFree(port)) {
                found.add(port);
            }
        }
        if (found.size() < count) {
            throw new IllegalStateException("there are not " + count + " free ports from " + FIRST + " to " + LAST);
        }
        return found;
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = occupy(port)) {
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** Opens a listening socket on this port. */
    static ServerSocket occupy(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral(HOST));
    }

    /** Whether this machine has the address {@code ::1}. */
    public static boolean hasIpv6() {
        try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.ofLiteral("::1"))) {
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    /** The same ports at another host. */
    public NodePorts at(String other) {
        return new NodePorts(other, peer, http, grpc);
    }

    /** For a gRPC client that uses the HTTP port. */
    NodePorts withGrpcOnHttp() {
        return new NodePorts(host, peer, http, http);
    }

    public String peerAddress() {
        return Hosts.join(host, peer);
    }

    public String httpAddress() {
        return Hosts.join(host, http);
    }

    public String grpcAddress() {
        return Hosts.join(host, grpc);
    }

    /** The addresses as flags of {@code node}, {@code recover} and the commands that restore. */
    public List<String> flags() {
        return List.of("--peer-addr=" + peerAddress(), "--http-addr=" + httpAddress(), "--grpc-addr=" + grpcAddress());
    }

    /** The addresses as environment variables of a node. */
    Map<String, String> variables() {
        return Map.of(
                "PAXOSKV_PEER_ADDR", peerAddress(),
                "PAXOSKV_HTTP_ADDR", httpAddress(),
                "PAXOSKV_GRPC_ADDR", grpcAddress());
    }

    /** This node's line in a cluster file. */
    public String clusterLine(String data) {
        return "{\"data\": \"%s\", \"rpc\": \"%s\", \"store\": \"%s\", \"grpc\": \"%s\"}"
                .formatted(data, peerAddress(), httpAddress(), grpcAddress());
    }
}
