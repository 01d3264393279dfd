package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.faults.FaultPlan.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Injects faults into a cluster of real processes, one {@link Round} after another. Ends when the time is over and every
 * kind of fault has occurred. {@code src/bench/fault-check} starts it.
 *
 * <p>The first violation ends the run and keeps the data, logs and history. Other runs keep only the logs, which explain
 * long times without a write.
 */
public final class FaultCampaign {
    /** A node has a heap of 512 MiB here. The other half is for buffers outside of the heap and for the JVM itself. */
    private static final long MAX_MEGABYTES = 1024;

    private static final int LOCK_CLIENTS = 3;

    /** The limit for the time without an acknowledged write. Also a busy machine restarts three nodes faster. */
    private static final double MAX_GAP_SECONDS = 60;

    private final Path directory;
    private final FaultCluster cluster;
    private final FaultInjector injector;
    private final FaultPlan plan;
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
    private final LockLog locks = new LockLog();
    private final Map<String, List<Round.Result>> results = new TreeMap<>();

    private FaultCampaign(
            Path directory, boolean networkFails, boolean disksFail, boolean mixed, long seed, List<FaultKind> kinds) {
        this.directory = directory;
        NodeNetwork network =
                networkFails ? NodeNetwork.namespaces(FaultCluster.NODES) : NodeNetwork.loopback(FaultCluster.NODES);
        this.cluster = new FaultCluster(directory, network, disksFail, mixed);
        this.injector = new FaultInjector(cluster, network);
        this.plan = new FaultPlan(seed, kinds);
    }

    /** Runs the campaign. {@code src/bench/fault-check} passes the arguments and checks them. */
    public static void main(String[] arguments) throws IOException {
        boolean networkFails = arguments[3].contains("network");
        boolean disksFail = arguments[3].contains("disks");
        List<FaultKind> kinds;
        try {
            kinds = FaultKind.possible(arguments[4], networkFails, disksFail);
        } catch (IllegalArgumentException invalid) {
            System.err.println("fault-check: " + invalid.getMessage());
            System.exit(2);
            return;
        }
        Duration length = Duration.ofSeconds(Long.parseLong(arguments[0]));
        long seed = Long.parseLong(arguments[1]);
        Path directory = Files.createDirectories(Path.of(arguments[2]));
        boolean mixed = !arguments[5].isEmpty();
        FaultCampaign campaign = new FaultCampaign(directory, networkFails, disksFail, mixed, seed, kinds);
        Runtime.getRuntime().addShutdownHook(new Thread(campaign.cluster::close));
        boolean passed = campaign.run(length);
        System.out.print(campaign.table());
        campaign.violations.forEach(System.out::println);
        System.out.println(
                (passed ? "No violation. The logs are in " : "FAILED. Logs, history and images of the disks are in ")
                        + directory);
        campaign.cluster.close();
        if (passed) {
            keepOnlyLogs(directory);
        }
        System.exit(passed ? 0 : 1);
    }

    private boolean run(Duration length) {
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
        try {
            cluster.start();
            long end = System.nanoTime() + length.toNanos();
            clients.execute(guarded(new LeaseClient(cluster, violations::add)));
            clients.execute(guarded(new JavaLockClient(cluster, locks, violations::add)));
            for (int i = 0; i < LOCK_CLIENTS; i++) {
                clients.execute(guarded(new LockClient(cluster, "client " + i, locks, violations::add)));
            }
            for (int number = 1; violations.isEmpty() && (System.nanoTime() < end || !plan.isComplete()); number++) {
                play(number, plan.next());
            }
        } catch (RuntimeException failure) {
            violations.add(failure.toString());
        } finally {
            clients.shutdownNow();
        }
        return violations.isEmpty();
    }

    private Runnable guarded(Runnable client) {
        return () -> {
            try {
                client.run();
            } catch (RuntimeException failure) {
                violations.add("a client failed: " + failure);
            }
        };
    }

    private void play(int number, Step step) {
        Round round = new Round(number, cluster, injector, step);
        System.out.printf("%tT %d %s: ", ZonedDateTime.now(ZoneId.systemDefault()), number, step);
        boolean complete = false;
        try {
            Round.Result result = round.run();
            System.out.println(result);
            results.computeIfAbsent(step.toString(), _ -> new ArrayList<>()).add(result);
            violations.addAll(result.violations());
            checkGap(result);
            checkUndecided();
            cluster.members().forEach(this::checkMemory);
            complete = violations.isEmpty();
        } finally {
            if (!complete) {
                System.out.println("FAILED");
                round.saveHistory(directory.resolve("history-" + number + ".txt"));
            }
        }
    }

    private void checkGap(Round.Result result) {
        double longest = Math.max(result.during(), result.after());
        if (longest > MAX_GAP_SECONDS) {
            violations.add("no write was acknowledged for " + longest + " s: " + result.step());
        }
    }

    /** The history of one key in a hundred may be too complex for the check. */
    private void checkUndecided() {
        List<Round.Result> all = results.values().stream().flatMap(List::stream).toList();
        long undecided = all.stream().mapToLong(Round.Result::undecided).sum();
        if (undecided > Math.max(1, all.size() * Round.KEYS / 100)) {
            violations.add("the check took too long for " + undecided + " keys");
        }
    }

    private void checkMemory(Member member) {
        long megabytes = member.process().residentMegabytes();
        if (megabytes > MAX_MEGABYTES) {
            violations.add(member.name() + " uses " + megabytes + " MiB of memory");
        }
    }

    /** Returns a table of the longest times without an acknowledged write, in seconds, and the number of elections. */
    private String table() {
        StringBuilder table = new StringBuilder(String.format(
                "%n%-40s %5s %7s %6s %8s %6s %9s%n",
                "no acknowledged write for ... s", "times", "median", "most", "expected", "after", "elections"));
        results.forEach((kinds, rounds) -> {
            List<Double> during =
                    rounds.stream().map(Round.Result::during).sorted().toList();
            double after =
                    rounds.stream().mapToDouble(Round.Result::after).max().orElse(0);
            Step step = rounds.getFirst().step();
            table.append(String.format(
                    Locale.ROOT,
                    "%-40s %5d %7.2f %6.2f %8s %6.2f %9d%n",
                    kinds,
                    during.size(),
                    during.get(during.size() / 2),
                    during.getLast(),
                    step.kinds().size() > 1 ? "" : step.kinds().getFirst().expectedSeconds(),
                    after,
                    rounds.stream().mapToLong(Round.Result::elections).sum()));
        });
        return table + "locks acquired: " + locks.count() + "\n";
    }

    private static void keepOnlyLogs(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                boolean isLog =
                        directory.equals(file.getParent()) && file.toString().endsWith(".log");
                if (!isLog && !file.equals(directory)) {
                    Files.delete(file);
                }
            }
        }
    }
}
