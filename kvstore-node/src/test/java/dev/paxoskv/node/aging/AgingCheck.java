package dev.paxoskv.node.aging;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Ages a cluster with the calls of clients, and compares each node with its {@link Baseline}. */
final class AgingCheck {
    private static final Duration BETWEEN_LEADERS = Duration.ofSeconds(3);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(500);
    private static final Pattern DEFECT =
            Pattern.compile("\\b(ERROR|SEVERE|FATAL|AssertionError|NullPointerException)\\b");

    private final AgedCluster cluster;
    private final Clients clients;
    private final Duration patience;
    private final List<Baseline> baselines;
    private final List<String> problems = new ArrayList<>();
    private final long begun = System.nanoTime();
    private int leaderChanges;

    /**
     * Records the gauges of a cluster that has just started.
     *
     * @param patience the time that nodes have to return to their baseline
     */
    AgingCheck(AgedCluster cluster, Clients clients, Duration patience) {
        this.cluster = cluster;
        this.clients = clients;
        this.patience = patience;
        baselines = cluster.members().stream()
                .map(member -> new Baseline(cluster, member))
                .toList();
    }

    /** Does a warm-up with all kinds of calls, the extra work, and the work in two halves. Returns what is wrong afterwards. */
    List<String> run(Work work, Work... extras) throws IOException {
        say("warming up");
        problems.addAll(ofAll(Baseline::missingGauges));
        age(new Work(400 + work.calls() / 50, 40 + work.connections() / 50, -work.seed(), ""));
        baselines.forEach(Baseline::warmedUp);
        for (Work extra : extras) {
            ageAndReport(extra);
        }
        for (int half = 0; half < 2; half++) {
            baselines.forEach(Baseline::beforeHalf);
            ageAndReport(work.half(half));
        }
        eventually(() -> ofAll(baseline -> baseline.growth(work.calls() / 2)));
        baselines.forEach(baseline -> say(baseline.summary()));
        eventually(clients::tryAll);
        for (Member member : cluster.members()) {
            cluster.requireBackup(member);
            member.process()
                    .output()
                    .lines()
                    .filter(DEFECT.asPredicate())
                    .limit(3)
                    .forEach(line -> problems.add(member.name() + " logged: " + line));
        }
        return problems;
    }

    private void ageAndReport(Work work) {
        say("making %,d calls over %,d connections".formatted(work.calls(), work.connections()));
        age(work);
        clients.tallies().forEach((client, tally) -> say(client + ": " + tally));
    }

    private void age(Work work) {
        clients.start(work);
        Await.until("the clients are done", Clients.limitFor(work), () -> {
            cluster.changeLeader(++leaderChanges % 4 == 2);
            if (leaderChanges % 10 == 0) {
                say(leaderChanges + " leader changes so far");
            }
            long next = System.nanoTime() + BETWEEN_LEADERS.toNanos();
            Await.until(
                    "the next leader is due",
                    TestCluster.PATIENCE,
                    () -> clients.areDone() || System.nanoTime() > next);
            return clients.areDone();
        });
        eventually(() -> {
            clients.endLateCalls();
            return ofAll(Baseline::wrongGauges);
        });
    }

    /** Repeats a check until it finds nothing, or else records its last problems. */
    private void eventually(Supplier<List<String>> check) {
        long end = System.nanoTime() + patience.toNanos();
        List<String> found = check.get();
        while (!found.isEmpty() && System.nanoTime() < end) {
            Await.pause(BETWEEN_CHECKS.toNanos());
            found = check.get();
        }
        found.forEach(this::say);
        problems.addAll(found);
    }

    private List<String> ofAll(Function<Baseline, List<String>> check) {
        return baselines.stream().map(check).flatMap(List::stream).toList();
    }

    private void say(String text) {
        System.out.printf("%4d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun), text);
    }
}
