package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.faults.FailoverLoad;
import dev.paxoskv.node.paxos.message.Envelope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades three nodes of a {@linkplain PreviousBuild release} on their data. No write may fail or be lost. At the end, all nodes
 * must have the same data, including old revisions. The new build restores a snapshot of the old one.
 */
@Tag("full")
class UpgradeIT {
    /** Writes between two steps, so that each mix of builds is under load. */
    private static final long WRITES_PER_STEP = 300;

    @TempDir
    Path directory;

    private int commands;

    /** A cluster with one founder, like each one of the operator, has level 11 in the release. */
    @Test
    void noRequestFailsDuringARollingUpgradeAndItsRollback() throws Exception {
        Path previous = launcherOf(PreviousBuild.LATEST);
        try (TestCluster cluster = nodesOf(previous).build(1)) {
            cluster.start();
            addVoter(cluster, previous);
            addVoter(cluster, previous);
            awaitFeatureLevel(cluster, 11);
            FailoverLoad load = new FailoverLoad(cluster.members());
            try (load) {
                awaitWrites(load);
                cluster.member(0).http().snapshot(oldSnapshot());
                roll(cluster, PackagedProgram.LAUNCHER, load);
                awaitFeatureLevel(cluster, Envelope.PROTOCOL_VERSION);
                assertCommandLineWorks(previous, cluster.member(0));
                assertReleaseReadsNewSnapshots(previous, cluster.member(0));
                awaitWrites(load);
                roll(cluster, previous, load);
            }
            cluster.awaitLevel();
            assertThat(load.judge()).isEmpty();
            awaitFeatureLevel(cluster, Envelope.PROTOCOL_VERSION);
        }
        assertRestoresOldSnapshot();
    }

    @Test
    void stoppedMembersOfAnOlderReleaseStartWithThisVersion() throws Exception {
        try (TestCluster cluster =
                nodesOf(launcherOf(PreviousBuild.UNSUPPORTED)).build(3)) {
            cluster.start();
            awaitFeatureLevel(cluster, 11);
            FailoverLoad load = new FailoverLoad(cluster.members());
            try (load) {
                awaitWrites(load);
                cluster.member(0).http().snapshot(oldSnapshot());
            }
            for (Member member : cluster.members()) {
                member.process().terminate();
                assertThat(member.process().awaitEnd(TestCluster.PATIENCE)).isEqualTo(143);
                member.process().launchedBy(PackagedProgram.LAUNCHER);
            }

            cluster.start();

            awaitFeatureLevel(cluster, Envelope.PROTOCOL_VERSION);
            cluster.awaitLevel();
            assertThat(load.judge()).isEmpty();
            run(PackagedProgram.LAUNCHER, cluster.member(0), "put", "upgraded", "yes", "--exactly-once");
            assertThat(run(PackagedProgram.LAUNCHER, cluster.member(1), "get", "upgraded"))
                    .contains("yes");
        }
        assertRestoresOldSnapshot();
    }

    private static Path launcherOf(PreviousBuild release) throws IOException, InterruptedException {
        Optional<Path> launcher = release.launcher();
        assumeTrue(launcher.isPresent(), "skipped: the git history lacks commit " + release.commit());
        return launcher.get();
    }

    private TestCluster.Builder nodesOf(Path launcher) {
        return TestCluster.in(directory)
                .launchedBy(launcher)
                .with("PAXOSKV_REQUEST_TIMEOUT", "1m") // for slow machines
                .with("PAXOSKV_COMPACTION_RETENTION", "0s") // the judge reads every revision
                .with("PAXOSKV_COMPACTION_MAX_REVISIONS", "0");
    }

    private void addVoter(TestCluster cluster, Path launcher) {
        Member joining =
                cluster.newcomer(cluster.members().size(), NodePorts.free(1).getFirst());
        joining.process()
                .start()
                .await("the new node answers", () -> joining.http().status().has("name"));
        run(launcher, cluster.member(0), "member", "add", joining.http().url(), "--voter");
        joining.awaitReady();
        cluster.members().add(joining);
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

    /** Each command verifies the whole snapshot. */
    private void assertReleaseReadsNewSnapshots(Path previous, Member upgraded) {
        run(
                previous,
                upgraded,
                "snapshot",
                "save",
                directory.resolve("by-release").toString());
        String file = directory.resolve("for-release").toString();
        run(PackagedProgram.LAUNCHER, upgraded, "snapshot", "save", file, "--max-format=2");
        assertThat(run(previous, List.of("snapshot", "status", file))).contains("REVISION");
    }

    private String run(Path launcher, Member member, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--endpoints=http://127.0.0.1:" + member.ports().http());
        arguments.add("--timeout=60");
        return run(launcher, arguments);
    }

    private String run(Path launcher, List<String> arguments) {
        try (NodeProcess process = new NodeProcess(arguments, directory.resolve("command-" + ++commands + ".log"))) {
            process.launchedBy(launcher).start();
            assertThat(process.awaitEnd(TestCluster.PATIENCE))
                    .as(process::output)
                    .isZero();
            return process.output();
        }
    }

    /** The order of the upgrade guide. */
    private static List<Member> leaderLast(TestCluster cluster) {
        Member leader = cluster.awaitLeader();
        List<Member> order = new ArrayList<>(cluster.members());
        order.remove(leader);
        order.add(leader);
        return order;
    }

    /** Restarts one member at a time with another build. */
    private static void roll(TestCluster cluster, Path launcher, FailoverLoad load) {
        for (Member member : leaderLast(cluster)) {
            member.process().terminate();
            assertThat(member.process().awaitEnd(TestCluster.PATIENCE)).isZero();
            member.process().launchedBy(launcher).start();
            member.awaitReady();
            awaitWrites(load);
        }
    }

    private static void awaitWrites(FailoverLoad load) {
        long goal = load.written() + WRITES_PER_STEP;
        Await.until(
                () -> "writes continue: " + load.violations(),
                TestCluster.PATIENCE,
                () -> load.written() >= goal || !load.violations().isEmpty());
        assertThat(load.violations()).isEmpty();
    }

    private static void awaitFeatureLevel(TestCluster cluster, int level) {
        Await.until(
                "all nodes are at feature level " + level,
                TestCluster.PATIENCE,
                () -> cluster.members().stream()
                        .allMatch(member ->
                                member.http().status().path("feature_level").asInt() == level));
    }
}
