package dev.paxoskv.node.main.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.StopRequest;
import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.config.Variables;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code paxoskv local}: runs a cluster on this machine for trials, one process per node. */
@Command(
        name = "local",
        description = "Run a cluster on this machine, with one process per node, until Ctrl-C.",
        footer = """
                Node i, counted from 0, listens on port 4000+i for HTTP, 5000+i for client gRPC and 3000+i for \
                peers. Without --detach, Ctrl-C or SIGTERM stops the nodes, and the command exits with 0 if all \
                nodes exited with 0.

                Examples:
                  paxoskv local --nodes 5
                  paxoskv local --detach                  # stop the nodes with --stop
                """)
public final class LocalCommand implements Callable<Integer> {
    private static final int MOST_NODES = 9;

    private final Console console;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of nodes, from 1 to 9 (default: 3).")
    private int nodes = 3;

    @Option(
            names = {"--data", "--data-dir"},
            paramLabel = "DIR",
            defaultValue = "data",
            description = "Directory for data and logs (default: ./data).")
    private Path data = Path.of("data");

    @Option(
            names = "--detach",
            description = "Run the nodes in the background and exit. Start only those that are not running yet.")
    private boolean detach;

    @Option(
            names = "--secure",
            description = "Use TLS and authentication. Create the user root, and certificates in DIR/tls.")
    private boolean secure;

    @Option(names = "--stop", description = "Stop the nodes.")
    private boolean stop;

    public LocalCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (nodes < 1 || nodes > MOST_NODES) {
            throw new CommandFailure(ExitCode.USAGE, "--nodes must be from 1 to " + MOST_NODES + ", got " + nodes);
        }
        Path directory = data.toAbsolutePath().normalize();
        LocalCluster cluster = new LocalCluster(directory, NodeJvm::launcher);
        if (stop) {
            int stopped = cluster.stop();
            console.out().println(stopped == 0 ? "No nodes were running." : stopped + " nodes stopped.");
            return ExitCode.OK;
        }
        if (cluster.isNew()) {
            rejectDataOfEtcd(directory);
        }
        checkVariables();
        LocalTls tls = cluster.tls(secure);
        if (!detach) {
            cluster.requireStopped();
        }
        List<LocalNode> all = cluster.start(nodes, tls);
        if (!detach) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> cluster.stopWith(all)));
        }
        cluster.awaitReady(all, tls);
        CompletableFuture<Void> stopRequest = new CompletableFuture<>();
        try (StopRequest _ = StopRequest.handle(() -> stopRequest.complete(null))) {
            console.out().println(new LocalHints(all, tls).text(directory, detach));
            console.out().flush();
            return detach ? ExitCode.OK : cluster.awaitEnd(all, stopRequest, console);
        }
    }

    private static void rejectDataOfEtcd(Path directory) {
        try {
            EtcdDirectory.reject(directory);
        } catch (StorageException e) {
            throw new CommandFailure(ExitCode.ERROR, String.valueOf(e.getMessage()));
        }
    }

    /** The nodes inherit the variables, but report only in their log files. */
    private void checkVariables() {
        try {
            Variables.checkInherited(System.getenv(), warning -> console.err().println("warning: " + warning));
        } catch (ConfigException misspelled) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(misspelled.getMessage()));
        }
    }
}
