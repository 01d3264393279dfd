package dev.paxoskv.node.main.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.network.Address;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.server.config.Binds;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.config.Topology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A single node for the tests of an application: in memory, and on free ports of the loopback interface. */
final class EphemeralNode {

    private static final String HOST = "127.0.0.1";

    private EphemeralNode() {}

    /** Returns its settings. It gets a directory of its own, so that it never meets the files of another node. */
    static Map<String, String> prepare() {
        System.setProperty("quarkus.log.console.stderr", "true");
        try (ServerSocket peers = new ServerSocket();
                ServerSocket http = new ServerSocket();
                ServerSocket grpc = new ServerSocket()) {
            Path directory = Files.createTempDirectory("paxoskv-ephemeral-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
            return Map.of(
                    "engine",
                    "memory",
                    "data",
                    directory.toString(),
                    "listen",
                    HOST,
                    "peer-addr",
                    reserve(peers),
                    "http-addr",
                    reserve(http),
                    "grpc-addr",
                    reserve(grpc));
        } catch (IOException failure) {
            throw new CommandFailure(
                    ExitCode.ERROR, "cannot get free ports and a temporary directory: " + Causes.of(failure));
        }
    }

    /**
     * A node must know its addresses before it listens. So this leaves a connection of the port in TIME_WAIT: the system then
     * gives other programs other ports, but the node can bind this one.
     */
    private static String reserve(ServerSocket server) throws IOException {
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0));
        try (Socket _ = new Socket(server.getInetAddress(), server.getLocalPort())) {
            server.accept().close();
        }
        return HOST + ":" + server.getLocalPort();
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException _) {
            // it has no data, and the process is ending
        }
    }

    /** Variables and files can name a real cluster, which must not get a member that forgets everything, and its ports. */
    static void requireAlone(NodeConfig config) {
        if (!config.isAlone()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--ephemeral runs a single node; remove the settings that name a cluster, peers or seeds");
        }
        Binds binds = config.binds();
        Topology.Addresses own = config.topology().self();
        if (!isOnly(own.peer(), binds.peers())
                || !isOnly(own.grpc(), binds.clients())
                || !binds.httpClients().isEmpty()
                || !binds.metrics().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--ephemeral chooses the addresses; remove the settings listen-*-urls");
        }
    }

    private static boolean isOnly(Address reserved, List<Listener> listeners) {
        return listeners.stream().allMatch(each -> each.host().equals(HOST) && each.port() == reserved.port());
    }

    /** Prints the only line of the standard output. */
    static void announce(NodeConfig config) {
        Topology.Addresses own = config.topology().self();
        String scheme = config.tls().isPresent() ? "https://" : "http://";
        System.out.println("{\"http\":\"" + scheme + own.http() + "\",\"grpc\":\"" + scheme + own.grpc() + "\"}");
        System.out.flush();
    }
}
