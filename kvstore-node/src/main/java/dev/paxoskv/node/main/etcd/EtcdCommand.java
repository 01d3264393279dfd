package dev.paxoskv.node.main.etcd;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.data.storage.EtcdDirectory;
import dev.paxoskv.node.main.node.NetworkWait;
import dev.paxoskv.node.main.node.NodeCommand;
import dev.paxoskv.node.platform.input.ConfigException;
import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.config.SettingSources;
import io.smallrye.config.SmallRyeConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code paxoskv etcd}: runs a node from etcd's flags, so that tools which start etcd can start PaxosKV. */
@Command(
        name = "etcd",
        description = "Run a node from etcd's flags, variables or YAML file.",
        customSynopsis = "paxoskv etcd [--print-settings | --version] [FLAG...]",
        footer = {
            "",
            "The members of a cluster must all be PaxosKV; they cannot mix with etcd.",
            "--print-settings prints the resulting settings, and starts nothing.",
            "The exit codes are those of 'paxoskv node'.",
            "",
            "Examples:",
            "  paxoskv etcd --data-dir data",
            "  paxoskv etcd --config-file etcd.yaml --print-settings"
        })
public final class EtcdCommand implements Callable<Integer> {
    private final Console console;
    private final String version;
    private List<String> arguments = List.of();

    /** Held back, so that a full pipe does not keep the node from starting. */
    private final List<String> warnings = new ArrayList<>();

    private EtcdCommand(Console console, String version) {
        this.console = console;
        this.version = version;
    }

    /** Returns the command for this version of PaxosKV. It takes all arguments from picocli, whose syntax is not Go's. */
    public static CommandLine commandLine(Console console, String version) {
        EtcdCommand command = new EtcdCommand(console, version);
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().preprocessor((stack, _, _, _) -> {
            command.arguments = List.copyOf(stack).reversed();
            stack.clear();
            return false;
        });
        return line;
    }

    @Override
    public Integer call() {
        try {
            Invocation invocation = new Invocation(arguments);
            if (invocation.requests("help") || invocation.requests("h")) {
                printHelp();
            } else if (invocation.requests("version")) {
                // scripts read the first line to choose their flags
                console.out().println("etcd Version: " + EtcdProbe.API_VERSION);
                console.out().println("This is PaxosKV " + version + ", which implements the API of that version.");
            } else {
                return run(invocation.values(System.getenv(), this::warn), invocation.requests("print-settings"));
            }
            return ExitCode.OK;
        } catch (ConfigException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        } finally {
            printWarnings(console);
        }
    }

    private int run(FlagValues flags, boolean onlyPrints) {
        SmallRyeConfig ordinary = NodeCommand.sources().build();
        Function<String, Optional<String>> others = name -> SettingSources.valueOf(ordinary, name);
        if (!onlyPrints) {
            awaitOwnHosts(flags, others, EtcdCommand::resolve, NetworkWait.ofProcess());
        }
        Map<String, String> settings = Translation.of(flags, others, EtcdCommand::resolve, this::warn);
        settings.replaceAll((_, value) -> SettingSources.literal(value));
        if (onlyPrints) {
            settings.forEach((name, value) -> console.out()
                    .println(name + "=" + value.replace("\\", "\\\\").replace("\n", "\\n")));
            return ExitCode.OK;
        }
        settings.forEach(System::setProperty);
        return NodeCommand.run(
                config -> {
                    rejectDataOfEtcd(flags, config);
                    if (flags.given("data-dir").isEmpty()) {
                        checkWorkingDirectory(Path.of("").toAbsolutePath(), config.dataDirectory(), this::warn);
                    }
                },
                () -> printWarnings(Console.ofProcess()));
    }

    /**
     * A new node resolves host names if {@code --initial-cluster} spells its peer address differently. A member does not wait for
     * them, because its list may be outdated.
     */
    static void awaitOwnHosts(
            FlagValues flags,
            Function<String, Optional<String>> ordinary,
            Function<String, List<InetAddress>> resolver,
            NetworkWait network) {
        List<String> hosts = new ArrayList<>();
        Function<String, List<InetAddress>> recording = host -> {
            hosts.add(host);
            return resolver.apply(host);
        };
        String data = Translation.of(flags, ordinary, recording, _ -> {}).get("paxoskv.data");
        if (!hosts.isEmpty() && !EtcdDirectory.hasOwnData(Path.of(Objects.requireNonNull(data)))) {
            // if a name stays unknown, the node reports that the list lacks it
            var _ = network.until(() -> hosts.stream()
                    .filter(host -> resolver.apply(host).isEmpty())
                    .findFirst()
                    .map(host -> "cannot resolve " + host + ", the peer host of this node"));
        }
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** Units start etcd in its data directory. A node without {@code --data-dir} there has probably lost all its flags. */
    static void checkWorkingDirectory(Path working, Path data, Consumer<String> warnings) {
        if (!EtcdDirectory.hasDataOfEtcd(working.resolve("member"))) {
            return;
        }
        String problem = "the working directory " + working + " has data of etcd, and --data-dir is not set";
        if (!EtcdDirectory.hasOwnData(data)) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    problem + ". Pass all arguments that etcd had, and migrate its data. Nothing was changed");
        }
        warnings.accept(problem + "; this node serves " + data);
    }

    /** Looks wherever etcd would with these flags, even if {@code PAXOSKV_DATA} names another directory. */
    private static void rejectDataOfEtcd(FlagValues flags, NodeConfig config) {
        String data = flags.given("data-dir").orElse(config.name() + ".etcd");
        for (String name : List.of(data, flags.given("wal-dir").orElse(data))) {
            if (EtcdDirectory.hasDataOfEtcd(Path.of(name))) {
                NodeCommand.rejectDataOfEtcd(Path.of(name), config);
                throw new CommandFailure(
                        ExitCode.ERROR,
                        name + " has data of both etcd and PaxosKV; move the outdated data away. Nothing was changed");
            }
        }
    }

    private void printHelp() {
        console.out().println(new CommandLine(this).getUsageMessage() + "\nFlags:");
        Stream.concat(FlagTable.GENERAL.stream(), FlagTable.SECURITY.stream()).forEach(row -> {
            row.options().forEach(option -> console.out().println("  " + option));
            console.out().println("      " + row.text().replace("`", ""));
        });
    }

    private void warn(String message) {
        warnings.add(message);
    }

    private void printWarnings(Console target) {
        warnings.forEach(message -> target.err().println("paxoskv: warning: " + message));
        warnings.clear();
    }
}
