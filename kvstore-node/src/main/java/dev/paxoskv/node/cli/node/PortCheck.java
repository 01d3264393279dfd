package dev.paxoskv.node.cli.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.config.Address;
import dev.paxoskv.node.config.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Checks the ports of a node before it starts. Without this check, a port that is in use would be found late. The peer
 * port would fail only with a log message, and a client port only after the data directory was opened.
 */
final class PortCheck {
    private PortCheck() {}

    /** Fails if the node cannot listen on one of its ports. */
    static void check(NodeConfig config) {
        check("peers", config.peerBind(), "--peer-addr");
        check("HTTP", config.httpBind(), "--http-addr");
        check("gRPC clients", config.grpcBind(), "--grpc-addr");
    }

    private static void check(String whom, Address address, String option) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true); // allows connections of an earlier run in TIME_WAIT
            socket.bind(new InetSocketAddress(address.host(), address.port()));
        } catch (IOException taken) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    "cannot listen for " + whom + " on " + address + ": " + taken.getMessage()
                            + ". Stop the process that uses the port, or choose another address: " + option
                            + ", --listen or the cluster file");
        }
    }
}
