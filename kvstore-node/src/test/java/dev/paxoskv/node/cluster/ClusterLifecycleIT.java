package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with three processes: starts, stops and wrong data directories. All three are ready before each test. */
@Tag("full")
class ClusterLifecycleIT {
    private static final int THIRD = 2;

    @TempDir
    static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void form() {
        cluster = new TestCluster(3, directory);
    }

    @BeforeEach
    void allAreReady() {
        cluster.start();
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @Test
    void restartsWithItsData() {
        for (Member member : cluster.members()) {
            assertThat(member.grpc().put("restart/" + member.index(), 7)).isInstanceOf(Answer.Done.class);
        }

        cluster.members().forEach(member -> member.process().terminate());
        for (Member member : cluster.members()) {
            assertThat(member.process().awaitEnd(TestCluster.PATIENCE)).isZero();
            String output = member.process().output();
            assertThat(output.indexOf("client gRPC on"))
                    .as("the node starts before HTTP")
                    .isBetween(0, output.indexOf("started in"));
        }
        Program dump = dump(0);
        assertThat(dump.exitCode()).isZero();
        assertThat(dump.output())
                .containsPattern("(?m)^1  ")
                .contains("put \"restart/2\" (1 bytes)")
                .contains("end of the log");

        cluster.start();
        for (Member member : cluster.members()) {
            assertThat(member.http().get("restart/" + (2 - member.index())))
                    .isEqualTo(new Answer.Done<>(Optional.of(7L)));
        }
    }

    @Test
    void logDumpRejectsRunningNode() {
        Program dump = dump(0);

        assertThat(dump.output()).contains("in use by another process");
        assertThat(dump.exitCode()).isEqualTo(1);
    }

    private static Program dump(int index) {
        return Program.run(directory, "log", "dump", cluster.data(index).toString());
    }

    @Test
    void rejectsSecondProcessOnDataDirectory() {
        NodePorts other = NodePorts.free(1).getFirst();
        Program second = single(other, cluster.data(0));

        assertThat(second.output()).contains("in use by another process").doesNotContain("\tat ");
        assertThat(second.exitCode()).isEqualTo(1);
        cluster.member(0).awaitReady();
    }

    /** Runs a node as a cluster of one until it exits. */
    private static Program single(NodePorts ports, Path data) {
        return Program.run(
                directory, "node", "--cluster", clusterOfOne(ports, data).toString(), "--index", "0");
    }

    private static Path clusterOfOne(NodePorts ports, Path data) {
        return TestCluster.writeClusterFile(
                directory.resolve("single-" + System.nanoTime() + ".json"),
                List.of(ports.clusterLine(data.toString())));
    }

    @Test
    void rejectsPeerAndDataOfAnotherCluster() {
        Member third = cluster.member(THIRD);
        third.process().kill();
        Path foreign = directory.resolve("foreign");
        Path list = clusterOfOne(third.ports(), foreign);
        NodeProcess foreignNode = new NodeProcess(
                List.of("node", "--cluster", list.toString(), "--index", "0"), directory.resolve("foreignNode.log"));
        try (foreignNode) {
            foreignNode.start();
            Await.until(
                    "the foreign node rejects the members",
                    TestCluster.PATIENCE,
                    () -> foreignNode
                            .output()
                            .matches("(?s).*rejected peer n[12] .* belongs to cluster .*, the caller to cluster .*"));
        }

        Program mixedUp = node(THIRD, foreign);

        assertThat(mixedUp.output()).contains(foreign.toString()).doesNotContain("\tat dev.paxoskv.");
        assertThat(mixedUp.exitCode()).isEqualTo(1);
    }

    @Test
    void rejectsDataOfAnotherMember() {
        cluster.member(1).process().kill();
        cluster.member(THIRD).process().kill();

        Program mixedUp = node(THIRD, cluster.data(1));

        // if a peer connects at this time, Netty may print its own stack trace
        assertThat(mixedUp.output()).contains("n2").doesNotContain("\tat dev.paxoskv.");
        assertThat(mixedUp.exitCode()).isEqualTo(1);
    }

    private static Program node(int index, Path data) {
        return Program.run(
                directory,
                "node",
                "--cluster",
                cluster.clusterFile().toString(),
                "--index",
                Integer.toString(index),
                "--data",
                data.toString());
    }

    /** The node has the name of a member, but its disk lost the promises of that member. It must not vote. */
    @Test
    void memberWithNewDiskDoesNotVote() {
        Member third = cluster.member(THIRD);
        third.process().kill();
        NodeProcess nodeWithNewDisk = new NodeProcess(
                List.of(
                        "node",
                        "--cluster",
                        cluster.clusterFile().toString(),
                        "--index",
                        Integer.toString(THIRD),
                        "--data",
                        directory.resolve("new-disk").toString()),
                directory.resolve("new-disk.log"));
        try (nodeWithNewDisk) {
            nodeWithNewDisk.start();
            Await.until(
                    "the node reports why it waits",
                    TestCluster.PATIENCE,
                    () -> third.http().status().path("detail").asText().contains("has a new data directory"));
            assertThat(third.http().status().path("state").asText()).isEqualTo("unformed");
            assertThat(third.http().isReady()).isFalse();

            cluster.member(1).process().kill();
            Await.until(
                    "the first node has no quorum",
                    TestCluster.PATIENCE,
                    () -> !cluster.member(0).http().isReady());
            assertThat(cluster.member(0).grpc().put("alone", 1)).isNotInstanceOf(Answer.Done.class);
        }
    }
}
