package dev.paxoskv.node.aging;

import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code src/bench/aging-check}. */
@Command(
        name = "aging-check",
        showDefaultValues = true,
        sortOptions = false,
        description = "Check that nodes release all that the calls of clients take. Exit code 0 if they do.")
public final class AgingCommand implements Callable<Integer> {
    @Option(names = "--calls", description = "Make at least this number of calls.")
    long calls = 1_000_000;

    @Option(names = "--connections", description = "Open at least this number of connections.")
    long connections = 50_000;

    @Option(names = "--seed", description = "Choose the calls with this seed.")
    long seed = System.currentTimeMillis() / 1000;

    @Option(
            names = "--only",
            description = "Make only the kinds of calls that match, such as 'watch|lock' or 'large-'.")
    Pattern only = Pattern.compile("");

    @Option(names = "--patience", description = "Give nodes this number of seconds to return to their baseline.")
    int patience = 90;

    @Option(names = "--paxoskv", description = "Start the nodes with the launcher at this absolute path.")
    @Nullable Path launcher;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private AgingCommand() {}

    public static void main(String[] arguments) {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        System.exit(new CommandLine(new AgingCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (calls < 1 || connections < 1) {
            System.err.println("aging-check: --calls and --connections must be positive");
            return 2;
        }
        Path runs = Files.createDirectories(Path.of("target", "aging-check").toAbsolutePath());
        Path directory = Files.createTempDirectory(runs, seed + "-");
        System.out.println("The seed is " + seed + ". The logs are in " + directory);
        Path goClient = runs.resolve("go-client");
        Tool.run(
                List.of("go", "build", "-C", "src/bench/clients/go", "-o", goClient.toString(), "./aging"),
                directory.resolve("go-build"),
                TestCluster.PATIENCE);

        List<String> problems = check(directory, goClient);

        problems.forEach(problem -> System.out.println("wrong: " + problem));
        System.out.println(
                problems.isEmpty()
                        ? "All nodes are back at their baseline, and lists and backups work."
                        : "The check failed.");
        return problems.isEmpty() ? 0 : 1;
    }

    private List<String> check(Path directory, Path goClient) throws IOException {
        String javaOptions = System.getenv().getOrDefault("PAXOSKV_JAVA_OPTS", "");
        try (AgedCluster cluster =
                new AgedCluster(directory, launcher == null ? PackagedProgram.LAUNCHER : launcher, javaOptions)) {
            cluster.start();
            try (Clients clients = new Clients(cluster, goClient)) {
                List<String> problems = new ArrayList<>(new AgingCheck(cluster, clients, Duration.ofSeconds(patience))
                        .run(new Work(calls, connections, seed, only.pattern())));
                clients.tallies()
                        .forEach((client, tally) ->
                                tally.problems().forEach(problem -> problems.add(client + ": " + problem)));
                if (clients.tallies().values().stream().allMatch(tally -> tally.calls() == 0)) {
                    problems.add("no kind of call matches --only " + only);
                }
                return problems;
            }
        }
    }
}
