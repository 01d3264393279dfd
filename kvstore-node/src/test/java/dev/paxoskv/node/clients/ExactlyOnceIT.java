package dev.paxoskv.node.clients;

import static dev.paxoskv.node.cluster.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.Keys;
import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.Watch;
import dev.paxoskv.client.WatchOptions;
import dev.paxoskv.client.model.WatchEvent;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.simulation.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Exactly-once writes of all three clients on real members.
 *
 * <p>Workers make unconditional writes while some results are dropped and members are killed. No caller may see an
 * error, and the history of each member must have each write once, at the revision that its caller got.
 */
@Tag("ci")
class ExactlyOnceIT {
    private static final int WRITES = Tier.size(1_200, 100_000);

    private static final String CHECKPOINTS = "paxoskv_checkpoint_seconds_count";
    private static final int KILLS = Tier.size(1, 20);

    /** More than the tail of the log, and the 128 entries that are dropped together. */
    private static final int KEPT_ENTRIES = 160;

    private final Map<String, Long> acknowledged = new HashMap<>();
    private int snapshots;

    @TempDir
    Path directory;

    @Test
    void eachWriteHappensOnceWhileMembersAreKilledAndResponsesAreLost() throws Exception {
        Application.assumeTools();
        try (TestCluster cluster = TestCluster.in(directory)
                        .with("PAXOSKV_COMPACTION_RETENTION", "0s")
                        .with("PAXOSKV_STORAGE_TAIL_ENTRIES", "10")
                        .with("PAXOSKV_STORAGE_CHECKPOINT_INTERVAL", "1s")
                        .build(3);
                Writers writers = new Writers(cluster.members(), directory)) {
            assertCommandsOutlastALostResponse(cluster.start().awaitLeader());
            for (int round = 0; round < KILLS; round++) {
                int leader = cluster.awaitLeader().index();
                killDuringWrites(cluster, cluster.member((round % 3 == 2 ? leader + 1 : leader) % 3), writers);
            }
            acknowledged.putAll(writers.revisions());

            assertThat(acknowledged).hasSize(WRITES + KILLS);
            assertThat(writers.dropped()).allMatch(count -> count >= WRITES / 50);
            for (Member member : cluster.members()) {
                assertHistory(member);
            }
            System.out.printf(
                    "%d writes, %d kills, %d snapshots, lost results of Java and Python: %s%n",
                    WRITES, KILLS, snapshots, writers.dropped());
        }
    }

    /** One more write can learn its result only from the victim, which was down when it was executed. */
    private void killDuringWrites(TestCluster cluster, Member victim, Writers writers) throws Exception {
        Member survivor = cluster.member((victim.index() + 1) % 3);
        int half = WRITES / KILLS / 2;
        long due = survivor.revision() + half / 4;
        writers.start(half);
        Await.until("the workers write", PATIENCE, () -> survivor.revision() >= due || writers.areDone());
        victim.process().kill();
        try (LossyRelay deaf = new LossyRelay(survivor, 1);
                PaxosKvClient kv = Writers.connect(deaf.url(), victim.http().url())) {
            String value = "late-" + acknowledged.size();
            FutureTask<Long> late = new FutureTask<>(() -> kv.put("once/late", value));
            Thread.ofVirtual().start(late);
            Await.until("a result is lost", PATIENCE, () -> deaf.dropped() > 0 || late.isDone());
            writers.finish();
            writers.start(half);
            trimLogs(cluster, survivor);
            cluster.start();
            acknowledged.put(value, late.get());
        }
        writers.finish();
        // The first victim needs a snapshot. A later one may not, because the sender of a snapshot keeps its log for a
        // while.
        snapshots += (int) metric(victim, "paxoskv_snapshots_installed_total");
        assertThat(snapshots).as("snapshots").isPositive();
    }

    /** Writes until the running members have dropped the entries up to now. A checkpoint may be under way already. */
    private static void trimLogs(TestCluster cluster, Member survivor) {
        try (PaxosKvClient kv = Writers.connect(survivor.http().url())) {
            for (int i = 0; i < KEPT_ENTRIES; i++) {
                kv.put("filler", "");
            }
            Map<Member, Double> due = new HashMap<>();
            cluster.members().stream()
                    .filter(member -> member.process().isAlive())
                    .forEach(member -> due.put(member, metric(member, CHECKPOINTS) + 2));
            due.forEach((member, count) -> Await.until("two checkpoints", PATIENCE, () -> {
                kv.put("filler", "");
                return metric(member, CHECKPOINTS) >= count;
            }));
        }
    }

    private static double metric(Member member, String name) {
        return member.http()
                .text("/q/metrics")
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void assertHistory(Member member) throws InterruptedException {
        Map<String, Long> missing = new HashMap<>(acknowledged);
        try (PaxosKvClient kv = Writers.connect(member.http().url());
                Watch watch = kv.watch(Keys.prefix("once/"), new WatchOptions().fromRevision(1))) {
            long end = kv.put("once/end", "end");
            while (watch.revision() < end) {
                WatchEvent event = watch.poll(PATIENCE).orElseThrow();
                event.changes().stream()
                        .map(change -> change.value().text())
                        .filter(value -> !value.equals("end"))
                        .forEach(value -> assertThat(missing.remove(value))
                                .as("the only revision of %s at %s", value, member.name())
                                .isEqualTo(event.revision()));
            }
        }
        assertThat(missing).as("missing at %s", member.name()).isEmpty();
    }

    private static void assertCommandsOutlastALostResponse(Member member) throws IOException {
        byte[] txn = "{'compare': [{'key': 'b', 'version': '0'}], 'success': [{'put': {'key': 'b', 'value': '1'}}]}"
                .replace('\'', '"')
                .getBytes(UTF_8);
        StringBuilder output = new StringBuilder();
        for (String command : List.of("put a 1 --if-absent", "txn -", "del a", "del --prefix b")) {
            try (LossyRelay relay = new LossyRelay(member, Integer.MAX_VALUE)) {
                CommandLineRun run = run(command + " --exactly-once --timeout 5m", relay.url(), txn);
                assertThat(run.exitCode()).as("%s: %s", command, run.errors()).isZero();
                assertThat(relay.dropped()).isOne();
                output.append(run.text());
            }
        }
        assertThat(output).contains("written at revision 2", "deleted at revision 4", "deleted 1 keys at revision 5");
    }

    private static CommandLineRun run(String command, String endpoint, byte... input) {
        return CommandLineRun.withInput(input, (command + " --endpoints " + endpoint).split(" ", -1));
    }
}
