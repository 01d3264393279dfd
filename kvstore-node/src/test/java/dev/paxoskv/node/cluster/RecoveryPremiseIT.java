package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator tries to replace a serving cluster with the outdated data of one member, and insists. */
@Tag("ci")
class RecoveryPremiseIT {
    @TempDir
    Path directory;

    @Test
    void aClusterIsReplacedOnlyAfterItsMembersWereStopped() {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member stale = cluster.member(2);
            List<Member> majority = cluster.members().subList(0, 2);
            Member serving = majority.getFirst();
            String data = "--data-dir=" + cluster.data(stale.index());
            String id = serving.http().status().path("cluster_id").asText();
            String[] recover = {"recover", data, "--acknowledge-data-loss=" + id, "--keep-members"};
            stop(stale);
            write(serving);

            assertRefused(CommandLineRun.of(recover), "member remove");
            assertRefusesARestoreButNoRehearsal(serving, stale, id);

            // the command reaches nobody, but the node asks again
            majority.forEach(each -> each.process().pause());
            assertThat(with(recover, "--assume-stopped").exitCode()).isZero();
            majority.forEach(each -> each.process().resume());
            majority.forEach(Member::awaitReady);
            write(serving);
            stale.process().start();
            awaitLog(stale, "but that cluster still serves");
            majority.forEach(RecoveryPremiseIT::write);
            stop(stale);
            assertRefused(CommandLineRun.of("readmit", data, "--force"), "first stop all nodes");

            majority.forEach(RecoveryPremiseIT::stop);
            assertThat(CommandLineRun.of("readmit", data, "--force").exitCode()).isZero();
            stale.process().start();
            stale.awaitReady();
            serving.process().start();
            serving.process().awaitEnd(TestCluster.PATIENCE);
            serving.process().start();
            serving.awaitReady();
            assertThat(run(serving, "diagnose").text().replaceAll("\\s+", " "))
                    .contains(
                            "A recovery has discarded the writes",
                            cluster.data(serving.index()).resolve("before-recovery-1") + " on " + serving.name());
        }
    }

    @Test
    void aMemberWithoutAQuorumMustStopToo() {
        try (TestCluster cluster = new TestCluster(3, directory).start()) {
            Member newer = cluster.member(0);
            Member stale = cluster.member(2);
            String id = newer.http().status().path("cluster_id").asText();
            String[] recover = {"recover", "--data-dir=" + cluster.data(stale.index()), "--acknowledge-data-loss=" + id
            };
            stop(stale);
            write(newer);
            stop(cluster.member(1));
            Await.until(
                    "the quorum is lost",
                    TestCluster.PATIENCE,
                    () -> !newer.http().isReady());

            for (String option : List.of("--dry-run", "--assume-stopped")) {
                CommandLineRun run = with(recover, option);
                assertThat(run.exitCode()).as(run::errors).isEqualTo(ExitCode.CONFLICT);
                assertThat(run.errors()).contains("still run", newer.name(), "start this node instead");
            }
            stop(newer);
            assertThat(CommandLineRun.of(recover).exitCode()).isZero();
        }
    }

    private void assertRefusesARestoreButNoRehearsal(Member serving, Member stale, String id) {
        String snapshot = directory.resolve("snapshot").toString();
        assertThat(run(serving, "snapshot", "save", snapshot).exitCode()).isZero();
        assertRefused(restore(snapshot, stale.ports(), id), "paxoskv revert");
        NodePorts elsewhere = NodePorts.free(1).getFirst();
        assertRefused(restore(snapshot, elsewhere, id), "--replaces none");
        assertThat(restore(snapshot, elsewhere, "none").exitCode()).isZero();
    }

    private static CommandLineRun with(String[] command, String option) {
        return CommandLineRun.of(
                Stream.concat(Stream.of(command), Stream.of(option)).toArray(String[]::new));
    }

    private CommandLineRun restore(String snapshot, NodePorts at, String replaced) {
        return CommandLineRun.of(
                "snapshot",
                "restore",
                snapshot,
                "--data-dir=" + directory.resolve("restored"),
                "--name=restored",
                "--peer=" + at.host() + ":" + at.peer(),
                "--http=" + at.host() + ":" + at.http(),
                "--grpc=" + at.host() + ":" + at.grpc(),
                "--replaces=" + replaced);
    }

    private static void assertRefused(CommandLineRun run, String advice) {
        assertThat(run.exitCode()).as(run::errors).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.errors()).contains("has a quorum", "Nothing was changed", advice);
    }

    private static CommandLineRun run(Member endpoint, String... command) {
        return CommandLineRun.of(Stream.concat(
                        Stream.of(command),
                        Stream.of("--endpoints=" + endpoint.http().url()))
                .toArray(String[]::new));
    }

    private static void write(Member member) {
        GrpcClient.answered(() -> member.grpc().stub().put(GrpcClient.putRequest("k", ByteString.copyFromUtf8("1"))));
    }

    private static void stop(Member member) {
        member.process().terminate();
        member.process().awaitEnd(TestCluster.PATIENCE);
    }

    private static void awaitLog(Member member, String text) {
        Await.until(
                () -> "the log says '" + text + "': " + member.process().output(),
                TestCluster.PATIENCE,
                () -> member.process().output().contains(text));
    }
}
