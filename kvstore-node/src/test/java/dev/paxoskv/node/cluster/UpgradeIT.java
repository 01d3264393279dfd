package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.faults.FailoverLoad;
import dev.paxoskv.node.paxos.message.Envelope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of a {@linkplain PreviousBuild release} are upgraded one by one, on their data, while clients write to all of
 * them. No write may fail or be lost. At the end, all nodes must have the same data, including old revisions. The new build
 * restores a snapshot of the old one.
 */
@Tag("full")
class UpgradeIT {
    /** Writes between two steps, so that each mix of builds is under load. */
    private static final long WRITES_PER_STEP = 300;

    @TempDir
    Path directory;

    @Test
    void noRequestFailsDuringAnUpgradeFromTheLatestRelease() throws Exception {
        upgradeFrom(PreviousBuild.LATEST, 17, this::assertCommandLineWorks);
    }

    @Test
    void noRequestFailsDuringAnUpgradeFromTheSixthRelease() throws Exception {
        upgradeFrom(PreviousBuild.SIXTH, this::assertCommandLineWorks);
    }

    @Test
    void noRequestFailsDuringAnUpgradeFromTheFifthRelease() throws Exception {
        upgradeFrom(PreviousBuild.FIFTH, this::assertCommandLineWorks);
    }

    @Test
    void noRequestFailsDuringAnUpgradeFromTheFourthRelease() throws Exception {
        upgradeFrom(PreviousBuild.FOURTH, this::assertCommandLineWorks);
    }

    @Test
    void noRequestFailsDuringAnUpgradeFromTheThirdRelease() throws Exception {
        upgradeFrom(PreviousBuild.THIRD, this::assertCommandLineWorks);
    }

    @Test
    void noRequestFailsDuringAnUpgradeFromTheSecondRelease() throws Exception {
        upgradeFrom(PreviousBuild.SECOND, this::assertCommandLineWorks);
    }

    /** This release has an older format of the data directory. */
    @Test
    void noRequestFailsDuringAnUpgradeFromTheFirstRelease() throws Exception {
        upgradeFrom(PreviousBuild.FIRST, (previous, upgraded) -> {
            assertCommandLineWorks(previous, upgraded);
            assertRejectsData(previous, upgraded);
        });
    }

    private void upgradeFrom(PreviousBuild release, BiConsumer<Path, Member> afterwards) throws Exception {
        upgradeFrom(release, Envelope.PROTOCOL_VERSION, afterwards);
    }

    /**
     * @param level the feature level after the upgrade, which keeps a higher level that the cluster started with
     * @param afterwards checks the release's launcher with an upgraded member
     */
    private void upgradeFrom(PreviousBuild release, int level, BiConsumer<Path, Member> afterwards) throws Exception {
        Optional<Path> previous = release.launcher();
        if (previous.isEmpty()) {
            System.out.println("UpgradeIT is skipped: git history without commit " + release.commit());
        }
        assumeTrue(previous.isPresent(), "git history without commit " + release.commit());
        try (TestCluster cluster = TestCluster.in(directory)
                .launchedBy(previous.get())
                .with("PAXOSKV_REQUEST_TIMEOUT", "1m") // for slow machines
                .with("PAXOSKV_COMPACTION_RETENTION", "0s") // the judge reads every revision
                .with("PAXOSKV_COMPACTION_MAX_REVISIONS", "0")
                .build(3)) {
            cluster.start();
            FailoverLoad load = new FailoverLoad(cluster.members());
            try (load) {
                awaitWrites(load);
                cluster.member(0).http().snapshot(oldSnapshot());
                for (Member member : leaderLast(cluster)) {
                    upgrade(member);
                    awaitWrites(load);
                }
                awaitFeatureLevel(cluster, level);
                awaitWrites(load);
            }
            cluster.awaitLevel();
            assertThat(load.judge()).isEmpty();
            afterwards.accept(previous.get(), cluster.member(0));
        }
        assertRestoresOldSnapshot();
    }

    private Path oldSnapshot() {
        return directory.resolve("old.snapshot");
    }

    private void assertRestoresOldSnapshot() {
        Program restore = Program.run(
                directory,
                "snapshot",
                "restore",
                oldSnapshot().toString(),
                "--data-dir",
                directory.resolve("restored").toString(),
                "--name=n1",
                "--peer=localhost:3000",
                "--http=localhost:4000",
                "--grpc=localhost:5000");
        assertThat(restore.exitCode()).as(restore.output()).isZero();
    }

    /** The release's command line lists the keys, and changes a member. */
    private void assertCommandLineWorks(Path previous, Member upgraded) {
        assertThat(run(previous, upgraded, "keys")).contains("rest/0", "grpc/0");
        String address = "renamed.example.org:" + upgraded.ports().grpc();
        run(previous, upgraded, "member", "update", upgraded.name(), "--grpc=" + address);
        assertThat(run(previous, upgraded, "member", "list", "-o", "json")).contains(address);
    }

    private String run(Path launcher, Member member, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--endpoints=http://127.0.0.1:" + member.ports().http());
        arguments.add("--timeout=60");
        try (NodeProcess process = new NodeProcess(arguments, directory.resolve(String.join("-", command) + ".log"))) {
            process.launchedBy(launcher).start();
            assertThat(process.awaitEnd(TestCluster.PATIENCE))
                    .as(process::output)
                    .isZero();
            return process.output();
        }
    }

    private static void assertRejectsData(Path previous, Member upgraded) {
        upgraded.process().terminate();
        assertThat(upgraded.process().awaitEnd(TestCluster.PATIENCE)).isZero();
        upgraded.process().launchedBy(previous).start();
        assertThat(upgraded.process().awaitEnd(TestCluster.PATIENCE)).isEqualTo(1);
        assertThat(upgraded.process().output()).contains("has format");
    }

    /** The order of the upgrade guide. */
    private static List<Member> leaderLast(TestCluster cluster) {
        Member leader = cluster.awaitLeader();
        List<Member> order = new ArrayList<>(cluster.members());
        order.remove(leader);
        order.add(leader);
        return order;
    }

    private static void upgrade(Member member) {
        member.process().terminate();
        assertThat(member.process().awaitEnd(TestCluster.PATIENCE)).isIn(0, 143); // 143 up to 0.4.0
        member.process().launchedBy(PackagedProgram.LAUNCHER).start();
        member.awaitReady();
    }

    private static void awaitWrites(FailoverLoad load) {
        long goal = load.written() + WRITES_PER_STEP;
        Await.until(
                () -> "writes continue: " + load.violations(),
                TestCluster.PATIENCE,
                () -> load.written() >= goal || !load.violations().isEmpty());
        assertThat(load.violations()).isEmpty();
    }

    /** The cluster uses new features only when all nodes support them. */
    private static void awaitFeatureLevel(TestCluster cluster, int level) {
        Await.until(
                "all nodes are at feature level " + level,
                TestCluster.PATIENCE,
                () -> cluster.members().stream()
                        .allMatch(member ->
                                member.http().status().path("feature_level").asInt() == level));
    }
}
