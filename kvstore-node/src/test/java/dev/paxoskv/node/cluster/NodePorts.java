package dev.paxoskv.node.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The address and the ports of one node. Free loopback ports are below the range for outgoing connections, so no connection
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

    /** For a gRPC client that uses the HTTP port. */
    NodePorts withGrpcOnHttp() {
        return new NodePorts(host, peer, http, http);
    }

    /** This node's line in a cluster file. */
    public String clusterLine(String data) {
        return "{\"data\": \"" + data + "\", \"rpc\": \"" + host + ":" + peer + "\", \"store\": \"" + host + ":" + http
                + "\", \"grpc\": \"" + host + ":" + grpc + "\"}";
    }
}
