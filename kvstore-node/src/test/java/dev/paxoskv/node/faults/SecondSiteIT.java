package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.clients.PeerRelay;
import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.cluster.Program;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two sites of three processes, 50 ms apart in each direction. The voters move there and back, and then their site is lost. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class SecondSiteIT {
    private static final int SITE = 3;
    private static final Duration DELAY = Duration.ofMillis(50);
    private static final Duration PATIENCE = TestCluster.PATIENCE;
    private static final String PREFIX = "site/";
    private static final List<String> KEYS = List.of(PREFIX + "a", PREFIX + "b", PREFIX + "c");

    private final Recorder recorder = new Recorder();
    private final WriteGap gap = new WriteGap();
    private volatile boolean writing = true;

    @TempDir
    Path directory;

    @Test
    void theVotersMoveThereAndBackAndTheStandbyOutlivesThem() throws IOException {
        try (TestCluster cluster = TestCluster.in(directory)
                .each(member -> member.process().with("PAXOSKV_MEMBER_ZONE", zone(member)))
                .build(NodePorts.atOwnHosts(2 * SITE))) {
            String id;
            // a recovery would take the ports of the relay for members that still run
            try (PeerRelay _ =
                    new PeerRelay(cluster.members(), (a, b) -> zone(a).equals(zone(b)) ? Duration.ZERO : DELAY)) {
                cluster.start();
                Member leader = cluster.awaitLeader();
                id = leader.http().status().path("cluster_id").asText();
                assertThat(succeed(leader, "member demote " + leader.name())).contains("is a learner");
                assertThat(leader.isLeader()).isFalse();
                switchTo(cluster, "east");

                moveUnderLoad(cluster);
                loseALearner(cluster);
                loseTheVoters(cluster);
            }
            recover(cluster.member(SITE), id);
        }
    }

    private static String zone(Member member) {
        return member.index() < SITE ? "east" : "west";
    }

    private void moveUnderLoad(TestCluster cluster) {
        List<Member> homes = List.of(cluster.member(1), cluster.member(SITE + 1));
        List<WatchLog> logs = new ArrayList<>();
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
        long start = homes.getFirst().revision();
        try {
            for (Member home : homes) {
                WatchLog log = new WatchLog("the watcher at " + home.name(), start);
                logs.add(log);
                var _ = clients.submit(() -> {
                    new GrpcWatch(PREFIX).receive(home, log); // only once, because the stream must survive
                    return log;
                });
                for (StoreClient client : List.of(new GrpcStore(), new RestStore())) {
                    writers.add(CompletableFuture.runAsync(() -> write(client, home), clients));
                }
            }
            awaitWrites(logs);
            for (String zone : List.of("west", "east")) {
                gap.begin();
                switchTo(cluster, zone);
                awaitWrites(logs);
                System.out.printf(Locale.ROOT, "switchover to %s: no write for %.2f s%n", zone, gap.take());
            }
            writing = false;
            writers.forEach(each ->
                    each.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
            long end = read(homes.getFirst()).revision();
            Await.until(
                    "the watchers have all writes",
                    PATIENCE,
                    () -> logs.stream().allMatch(log -> log.revision() >= end));
        } finally {
            writing = false;
            clients.shutdownNow();
        }
        assertThat(recorder.violations()).isEmpty();
        assertThat(Judge.judge(recorder.history(), logs)).isEmpty();
        assertThat(recorder.history().undecided()).isZero();
        System.out.println(recorder.history().calls().size() + " requests are linearizable");
    }

    private void write(StoreClient client, Member home) {
        Writer writer = new Writer(client, recorder, gap, KEYS);
        while (writing) {
            writer.write(home);
        }
    }

    private static void awaitWrites(List<WatchLog> logs) {
        long goal = logs.getFirst().revision() + 100;
        Await.until("both sites see writes", PATIENCE, () -> logs.stream().allMatch(log -> log.revision() >= goal));
    }

    private static void switchTo(TestCluster cluster, String zone) {
        Member at = cluster.member(0);
        String command = "member switchover --zone " + zone;
        Await.until(
                "the checks pass",
                PATIENCE,
                () -> run(at, command + " --dry-run").exitCode() == 0);
        String result = succeed(at, command);
        assertThat(succeed(at, command)).as("a repetition keeps the epoch").isEqualTo(result);
        String list = succeed(at, "member list");
        for (Member member : cluster.members()) {
            assertThat(list)
                    .containsPattern(member.name() + " +\\w+ +" + (zone(member).equals(zone) ? "voter" : "learner"));
        }
        assertThat(zone(cluster.awaitLeader())).isEqualTo(zone);
    }

    private static void loseALearner(TestCluster cluster) {
        cluster.members().getLast().process().kill();
        Pattern lag = Pattern.compile("paxoskv_learner_lag_seconds\\{learner=\"n6\",?} (\\S+)");
        Await.until(
                "the leader reports the lag",
                PATIENCE,
                () -> lag.matcher(
                                cluster.awaitLeader().http().text("/q/metrics").orElse(""))
                        .results()
                        .anyMatch(found -> Double.parseDouble(found.group(1)) > 2));
        assertThat(run(cluster.member(0), "member switchover --zone west").errors())
                .contains("nothing was changed", "n6");
    }

    private void loseTheVoters(TestCluster cluster) {
        Member survivor = cluster.member(SITE);
        succeed(cluster.member(0), "put " + KEYS.getFirst() + " last");
        assertThat(read(survivor).value()).isEqualTo("last");
        cluster.members().stream()
                .filter(each -> each.index() != SITE && each.process().isAlive())
                .forEach(each -> each.process().kill());
        survivor.process().terminate();
        survivor.process().awaitEnd(PATIENCE);
    }

    private void recover(Member survivor, String id) {
        String data = directory.resolve(survivor.name()).toString();
        Program recovery = Program.run(directory, "recover", "--data-dir", data, "--acknowledge-data-loss", id);
        assertThat(recovery.exitCode()).as(recovery.output()).isZero();
        survivor.process().start();
        Await.until("the survivor serves", PATIENCE, survivor.http()::isReady);
        assertThat(read(survivor).value()).isEqualTo("last");
    }

    private static StoreClient.Result read(Member at) {
        Answer<StoreClient.Result> answer = new RestStore().get(at, KEYS.getFirst(), false);
        if (answer instanceof Answer.Done<StoreClient.Result>(StoreClient.Result result)) {
            return result;
        }
        throw new AssertionError("a read at " + at.name() + " failed: " + answer);
    }

    private static String succeed(Member at, String command) {
        CommandLineRun run = run(at, command);
        assertThat(run.exitCode()).as("%s: %s", command, run.errors()).isZero();
        return run.text();
    }

    private static CommandLineRun run(Member at, String command) {
        return CommandLineRun.of((command + " --endpoints " + at.http().url()).split(" ", -1));
    }
}
