package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.ChangedValues;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two running members stores another value than the other, and the third member is down. */
@Tag("full")
class DifferentDataIT {
    private static final long RIGHT = 1_111_111_111;
    private static final long WRONG = 1_111_191_111;

    @TempDir
    Path directory;

    private TestCluster cluster;
    private Member good;
    private Member bad;
    private Member witness;
    private String clusterId;

    @BeforeEach
    void bothSidesOfATieRefuseReadsAndWrites() throws IOException {
        cluster = TestCluster.in(directory)
                .with("PAXOSKV_STORAGE_COMPARE_INTERVAL", "2s")
                .build(3);
        good = cluster.start().member(0);
        bad = cluster.member(1);
        witness = cluster.member(2);
        clusterId = good.http().status().path("cluster_id").asText();
        write(good, "price", RIGHT);
        cluster.awaitLevel();
        cluster.members().forEach(DifferentDataIT::stop);
        ChangedValues.replace(cluster.data(bad.index()), Long.toString(RIGHT), Long.toString(WRONG));

        List.of(good, bad).forEach(each -> each.process().start());
        List.of(good, bad).forEach(DifferentDataIT::awaitExclusion);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theMajorityServesWhenTheThirdMemberReturns() {
        witness.process().start();

        List.of(good, witness).forEach(DifferentDataIT::assertServesTheRightValue);
        awaitExclusion(bad);
    }

    @Test
    void bothServeTheDataOfTheMemberThatTheAdministratorNames() {
        List.of(good, bad).forEach(DifferentDataIT::stop);
        CommandLineRun recovery = CommandLineRun.of(
                "recover",
                "--data-dir=" + cluster.data(good.index()),
                "--acknowledge-data-loss=" + clusterId,
                "--keep-members");
        assertThat(recovery.exitCode()).as(recovery::errors).isZero();
        good.process().start();
        assertServesTheRightValue(good);

        bad.process().start();
        Await.until(
                () -> "it serves, or asks for a restart: " + bad.process().output(),
                TestCluster.PATIENCE,
                () -> !bad.process().isAlive() || bad.http().isReady());
        if (!bad.process().isAlive()) {
            assertThat(bad.process().output()).contains("Start it again");
            bad.process().start();
        }
        assertServesTheRightValue(bad);
    }

    private static void awaitExclusion(Member member) {
        Await.until(
                () -> member.name() + " is excluded: " + member.process().output(),
                TestCluster.PATIENCE,
                () -> member.http().text("/q/metrics").orElse("").contains("paxoskv_excluded{reason=\"diverged\"} 1"));
        assertThat(member.grpc().get("price")).isNotInstanceOf(Answer.Done.class);
        assertThat(member.grpc().put("refused", 1)).isNotInstanceOf(Answer.Done.class);
        assertThat(member.http().text("/api/v1/kv/price?consistency=stale")).isEmpty();
    }

    private static void assertServesTheRightValue(Member member) {
        member.awaitReady();
        write(member, "other", 2);
        assertThat(member.http().get("price")).isEqualTo(new Answer.Done<>(Optional.of(RIGHT)));
        assertThat(member.http().get("refused")).isEqualTo(new Answer.Done<>(Optional.empty()));
    }

    private static void write(Member member, String key, long number) {
        Await.until(
                member.name() + " accepts a write",
                TestCluster.PATIENCE,
                () -> member.grpc().put(key, number) instanceof Answer.Done);
    }

    private static void stop(Member member) {
        member.process().terminate();
        member.process().awaitEnd(TestCluster.PATIENCE);
    }
}
