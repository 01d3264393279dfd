package dev.paxoskv.node.main.node;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.StopRequest;
import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.platform.network.EpollLibrary;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.network.LocalPort;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.config.SettingFiles;
import dev.paxoskv.node.server.config.SettingSources;
import dev.paxoskv.node.server.config.Topology;
import dev.paxoskv.node.server.runtime.QuarkusHost;
import dev.paxoskv.node.server.runtime.Server;
import dev.paxoskv.node.server.runtime.StandardStreams;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigUtils;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code paxoskv node}: runs one node in this process until it is stopped. Flags become configuration properties, so every
 * setting can be given by flag, environment variable or file.
 */
@Command(name = "node", description = "Run a node in the foreground, until Ctrl-C or SIGTERM.", footer = """
                Without options, the command runs a single node on the ports 4000 (HTTP), 5000 (client gRPC) and \
                3000 (peers). With another peer port P, the defaults are P+1000 for HTTP and P+2000 for client gRPC.

                To form a new cluster, give each node either --cluster and --index, or --id, --addr and --peers. To \
                add a node to an existing cluster, start it with --join, and run 'paxoskv member add'.

                The command exits with 0 after an orderly stop, and with 2 if the configuration is invalid. It exits \
                with 1 if the node could not start, had to stop, or failed to stop cleanly.

                Examples:
                  paxoskv node --data data
                  paxoskv node --ephemeral
                  paxoskv node --cluster cluster.json --index 0
                  paxoskv node --id 1 --addr :5001 --peers 2=localhost:5002,3=localhost:5003
                  paxoskv node --join --name n4 --seeds a:3000,b:3000 --peer-addr d:3000
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class NodeCommand implements Callable<Integer> {
    private static final int MOST_REASONS = 5;
    private static final int QUARKUS_BODY_BYTES = 10 << 20;

    @Option(names = "--cluster", paramLabel = "FILE", description = "A JSON file that lists the nodes of the cluster.")
    private @Nullable String clusterFile;

    @Option(
            names = "--index",
            paramLabel = "N",
            description = "The index of this node in the file of --cluster, from 0.")
    private @Nullable Integer index;

    @Option(names = "--id", paramLabel = "N", description = "The number of this node, from 1.")
    private @Nullable Integer id;

    @Option(
            names = "--addr",
            paramLabel = "ADDR",
            description = "This node's client gRPC address, as host:port or :port.")
    private @Nullable String addr;

    @Option(
            names = "--peers",
            paramLabel = "LIST",
            description = "The other nodes, separated by commas, each as N=HOST:PORT with its number and its client"
                    + " gRPC address.")
    private @Nullable String peers;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of this node (default: 'n' followed by its number).")
    private @Nullable String name;

    @Option(names = "--member-zone", paramLabel = "ZONE", description = "The zone in which this node runs.")
    private @Nullable String zone;

    @Option(
            names = "--member-host",
            paramLabel = "HOST",
            description = "The machine on which this node runs (default: the host of its peer address).")
    private @Nullable String host;

    @Option(
            names = "--leader-priority",
            paramLabel = "N",
            description = "0 (default) to 1000. The healthy voter with the highest priority leads.")
    private @Nullable Integer leaderPriority;

    @Option(names = "--join", description = "Never form a new cluster: wait to be added to an existing one.")
    private boolean join;

    @Option(
            names = "--seeds",
            paramLabel = "LIST",
            description = "The peer addresses of existing members, separated by commas (default: the other nodes that"
                    + " the options name).")
    private @Nullable String seeds;

    @Option(
            names = {"--data", "--data-dir"},
            paramLabel = "DIR",
            description = "The data directory.")
    private @Nullable String data;

    @Option(names = "--engine", paramLabel = "NAME", description = "The storage engine: mvstore (default) or memory.")
    private @Nullable String engine;

    @Option(
            names = "--ephemeral",
            description =
                    "For tests: run a single node in memory on free ports, and print its URLs as JSON when it is ready.")
    private boolean ephemeral;

    @Option(
            names = {"--peer-addr", "--peer"},
            paramLabel = "ADDR",
            description = "The address for peers.")
    private @Nullable String peerAddr;

    @Option(
            names = {"--http-addr", "--http"},
            paramLabel = "ADDR",
            description = "The address for HTTP.")
    private @Nullable String httpAddr;

    @Option(
            names = {"--grpc-addr", "--grpc"},
            paramLabel = "ADDR",
            description = "The address for gRPC clients.")
    private @Nullable String grpcAddr;

    @Option(
            names = "--listen",
            paramLabel = "HOST",
            description = "The local address to listen on. Default: the loopback interface for"
                    + " loopback addresses, all interfaces for others.")
    private @Nullable String listen;

    @Option(
            names = "--insecure",
            description = "Allow other machines to connect without TLS. They can read and change all data.")
    private boolean insecure;

    @Option(
            names = "--allowed-hosts",
            paramLabel = "LIST",
            description = "More host names that HTTP clients may use for this node, such as"
                    + " 'kv.example.org,*.example.org'.")
    private @Nullable String allowedHosts;

    @Mixin
    private TlsFlags tls = new TlsFlags();

    @Mixin
    private IssuerFlags issuers = new IssuerFlags();

    @Option(
            names = "--audit-file",
            paramLabel = "FILE",
            description = "Record logins, rejected requests and administration in this file, as JSON lines.")
    private @Nullable String auditFile;

    @Override
    public Integer call() {
        if (data != null && data.isBlank()) {
            throw new CommandFailure(ExitCode.USAGE, "--data is empty; name a directory, or omit the option");
        }
        if (data != null && (data.contains("${") || data.contains("$$")) && !Files.isDirectory(Path.of(data))) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--data \"" + data + "\" does not exist, and the node expands no variables in options; write the"
                            + " path that has the data, or create this directory if that is its name");
        }
        if (ephemeral
                && Stream.of(clusterFile, addr, data, engine, peerAddr, httpAddr, grpcAddr, listen)
                        .anyMatch(Objects::nonNull)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--ephemeral chooses the addresses and keeps no data; omit the options for those");
        }
        set("cluster-file", clusterFile);
        set("index", index);
        set("id", id);
        set("addr", addr);
        set("peers", peers);
        set("name", name);
        set("member-zone", zone);
        set("member-host", host);
        set("leader-priority", leaderPriority);
        set("cluster.mode", join ? "join" : null);
        set("cluster.seeds", seeds);
        set("data", data);
        set("engine", engine);
        set("peer-addr", peerAddr);
        set("http-addr", httpAddr);
        set("grpc-addr", grpcAddr);
        set("listen", listen);
        set("insecure", insecure ? true : null);
        set("allowed-hosts", allowedHosts);
        tls.settings().forEach(NodeCommand::set);
        issuers.settings().forEach(NodeCommand::set);
        set("audit-file", auditFile);
        if (ephemeral) {
            EphemeralNode.prepare().forEach(NodeCommand::set);
            return run(EphemeralNode::requireAlone, () -> {}, EphemeralNode::announce);
        }
        return run(_ -> {}, () -> {});
    }

    /**
     * Runs a node with the settings of this process, and returns the exit code.
     *
     * @param check can reject the configuration before anything is opened
     * @param beforeStart runs when the standard streams cannot block any more
     */
    public static int run(Consumer<NodeConfig> check, Runnable beforeStart) {
        return run(check, beforeStart, _ -> {});
    }

    private static int run(Consumer<NodeConfig> check, Runnable beforeStart, Consumer<NodeConfig> onReady) {
        if (!ImageMode.current().isNativeImage()) {
            NodeCommand.class.getClassLoader().setPackageAssertionStatus("dev.paxoskv", true);
        }
        limitEarlyLog();
        NodeConfig config = config();
        rejectDataOfEtcd(config.dataDirectory(), config);
        check.accept(config);
        requireProtection(config);
        EpollLibrary.load(config.dataDirectory());
        // in development mode the servers keep their ports across reloads, and Quarkus owns the terminal
        if (LaunchMode.current() != LaunchMode.DEVELOPMENT) {
            Logger log = Logger.getLogger(NodeCommand.class.getName());
            var _ = StopRequest.handle(QuarkusHost::stopProcess, log::warning); // until the process ends
            new PortCheck(NetworkWait.ofProcess()).check(config.binds());
            StandardStreams.install();
        }
        beforeStart.run();
        configureHttp(config);
        return runNode(config, () -> onReady.accept(config));
    }

    /** Fails with the commands for a migration, if the directory has only data of etcd. */
    public static void rejectDataOfEtcd(Path directory, NodeConfig config) {
        Topology.Addresses own = config.topology().self();
        try {
            EtcdDirectory.reject(
                    directory,
                    new EtcdDirectory.Successor(
                            config.name(),
                            own.peer().toString(),
                            own.http().toString(),
                            own.grpc().toString()));
        } catch (StorageException ofEtcd) {
            throw new CommandFailure(ExitCode.ERROR, "cannot start the node: " + ofEtcd.getMessage());
        }
        if (EtcdDirectory.hasDataOfEtcd(directory)) {
            Logger.getLogger(NodeCommand.class.getName())
                    .warning(directory + " also has data of etcd, which this node does not serve. If you need that"
                            + " data, save a snapshot of etcd, and restore it with 'paxoskv snapshot restore'");
        }
    }

    /**
     * Quarkus configures the log when it starts, which is after the election. Until then, all levels would be enabled, and
     * gRPC would create a log record for each frame on the network.
     */
    private static void limitEarlyLog() {
        Logger.getLogger("").setLevel(Level.INFO);
    }

    private static int runNode(NodeConfig config, Runnable onReady) {
        AtomicInteger exitCode = new AtomicInteger(ExitCode.OK);
        AtomicReference<@Nullable Throwable> notStarted = new AtomicReference<>();
        QuarkusHost.run(start(config), onReady, (code, failure) -> {
            exitCode.set(code);
            notStarted.set(failure);
        });
        Throwable failure = notStarted.get();
        if (failure != null) {
            throw new CommandFailure(ExitCode.ERROR, "cannot start the node: " + reasons(failure));
        }
        return exitCode.get();
    }

    private static Server start(NodeConfig config) {
        try {
            return Server.start(config);
        } catch (IOException | StorageException | ConfigException failure) {
            throw new CommandFailure(ExitCode.ERROR, "cannot start the node: " + failure.getMessage());
        }
    }

    /** Finds the reason among the causes: Quarkus' exception says only that the application did not start. */
    private static String reasons(Throwable failure) {
        Set<String> reasons = new LinkedHashSet<>();
        for (Throwable cause = failure; cause != null && reasons.size() < MOST_REASONS; cause = cause.getCause()) {
            reasons.add(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
        }
        return String.join(": ", reasons);
    }

    private static void set(String name, @Nullable Object value) {
        if (value != null) {
            System.setProperty("paxoskv." + name, SettingSources.literal(value.toString()));
        }
    }

    /** Returns the sources of the settings. The native executable would not find their guard as a service. */
    public static SmallRyeConfigBuilder sources() {
        return ConfigUtils.configBuilder().addDefaultSources().withCustomizers(new SettingFiles());
    }

    /** Returns the node's configuration, to validate it before anything is started. */
    private static NodeConfig config() {
        Logger log = Logger.getLogger(NodeCommand.class.getName());
        try {
            return NodeConfig.read(sources(), System.getenv(), log::warning);
        } catch (ConfigException wrong) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(wrong.getMessage()));
        }
    }

    private static void requireProtection(NodeConfig config) {
        try {
            config.requireProtection();
        } catch (ConfigException open) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(open.getMessage()));
        }
    }

    private static void configureHttp(NodeConfig config) {
        // keys may contain bytes that are invalid in URIs; the routes themselves reject invalid ones
        System.setProperty("vertx.disableURIValidation", "true");
        Optional<Listener> http = config.binds().http();
        System.setProperty(LocalPort.PROPERTY, Boolean.toString(http.isEmpty()));
        Logger.getLogger("io.quarkus").setFilter(message -> correctHttpPort(message, http));
        System.setProperty("quarkus.http.host", http.map(Listener::bindHost).orElse("127.0.0.1"));
        System.setProperty(
                "quarkus.http.port",
                Integer.toString(config.topology().self().http().port()));
        RequestSize largest = config.largestRequest();
        System.setProperty("quarkus.grpc.server.max-inbound-message-size", Integer.toString(largest.messageBytes()));
        if (largest.jsonBytes() > QUARKUS_BODY_BYTES) {
            System.setProperty("quarkus.http.limits.max-body-size", Integer.toString(largest.jsonBytes()));
        }
        boolean hasCache = canCacheFiles();
        if (!hasCache) {
            System.setProperty("quarkus.vertx.caching", "false");
            System.setProperty("quarkus.vertx.classpath-resolving", "false");
        }
        if (!hasCache && config.hasSwaggerUi()) {
            Logger.getLogger(NodeCommand.class.getName())
                    .info("Swagger UI is off, because the temporary directory is read-only");
        }
        System.setProperty("quarkus.swagger-ui.enabled", Boolean.toString(hasCache && config.hasSwaggerUi()));
        System.setProperty("console.enabled", Boolean.toString(config.hasConsole()));
        System.setProperty("grpc-on-http-port.enabled", Boolean.toString(config.hasGrpcOnHttpPort()));
    }

    /** Quarkus would log the address of the {@link LocalPort}, on which nothing listens, and does not know about TLS. */
    private static boolean correctHttpPort(LogRecord message, Optional<Listener> http) {
        Object[] parts = message.getParameters();
        for (int i = 0; parts != null && i < parts.length; i++) {
            if (parts[i] instanceof String part && part.startsWith("Listening on")) {
                parts[i] = http.map(port ->
                                port.security() == Listener.Security.PLAIN ? part : part.replace("http://", "https://"))
                        .orElse("");
                message.setParameters(parts);
            }
        }
        return true;
    }

    /** Vert.x copies the files of Swagger UI into a directory, and does not start if it cannot create that. */
    private static boolean canCacheFiles() {
        File temporary = new File(System.getProperty("java.io.tmpdir"));
        return temporary.canWrite()
                || temporary.mkdirs()
                || System.getProperty("vertx.cacheDirBase") != null
                || System.getenv("QUARKUS_VERTX_CACHE_DIRECTORY") != null;
    }
}
