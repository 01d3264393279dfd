package dev.paxoskv.node.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.MemberAddRequest;
import dev.paxoskv.etcd.MemberRemoveRequest;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.TestCluster;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that the operator runs, against a real etcd. */
@Tag("ci")
class ExternalSwitchIT {
    @Test
    void goesLiveOnlyAfterTheSwitchAndWithAnIntactFence(@TempDir Path directory) throws IOException {
        try (FollowedEtcd stores = new FollowedEtcd(directory, false)) {
            stores.start();
            assertThat(restore(stores, directory, "--source-user=root:unused").errors())
                    .contains("requires no login");
            CommandLineRun restore = restore(stores, directory, "--work-dir=" + directory);
            assertThat(restore.exitCode()).as(restore.errors()).isZero();
            assertThat(restore.text() + restore.errors()).contains("2 keys", "rejects writes");
            assertThat(stores.expect(2, "cutover", "--external-switch")).contains("needs --client-address");
            assertRefusesUnnamedMember(stores);

            assertThat(cutOver(stores, 4, stores.sourceUrl(), "1ms")).contains("nobody has switched", "stays sealed");
            stores.expect(0, "abort");

            // not in the common pool, whose only thread the command may need
            var waiting = CompletableFuture.supplyAsync(
                    () -> cutOver(stores, 4, stores.sourceUrl(), "10m"),
                    task -> Thread.ofPlatform().daemon().start(task));
            Await.until(
                    "the copy is complete",
                    TestCluster.PATIENCE,
                    () -> waiting.isDone() || stores.run("status").text().contains("fenced at"));
            assertThat(waiting).isNotDone();
            stores.disarmEtcd();
            assertThat(waiting).succeedsWithin(TestCluster.PATIENCE).asString().contains("disarmed");
            assertThat(stores.expect(1, "status")).contains("disarmed after");
            stores.expect(0, "abort");

            cutOver(stores, 0, stores.clientUrl(), "1m");
            assertThat(stores.copy.acceptsWrites()).isTrue();
            assertThat(stores.expect(0, "status"))
                    .as("a running etcd never counts as removed")
                    .contains("not complete");
        }
    }

    private static String cutOver(FollowedEtcd stores, int exitCode, String address, String timeout) {
        return stores.expect(
                exitCode,
                "cutover",
                "--max-pause=1m",
                "--external-switch",
                "--client-address=" + address,
                "--switch-timeout=" + timeout);
    }

    private static CommandLineRun restore(FollowedEtcd stores, Path directory, String option) {
        return CommandLineRun.of(
                "follow",
                "restore",
                option,
                "--source=" + stores.sourceUrl(),
                "--data-dir=" + directory.resolve("n2"),
                "--name=n2",
                "--peer=localhost:1",
                "--http=localhost:2",
                "--grpc=localhost:3");
    }

    private static void assertRefusesUnnamedMember(FollowedEtcd stores) {
        var learner = MemberAddRequest.newBuilder()
                .setIsLearner(true)
                .addPeerURLs("http://127.0.0.1:0")
                .build();
        long id = stores.etcd
                .call(ClusterGrpc.getMemberAddMethod(), learner)
                .getMember()
                .getID();
        assertThat(cutOver(stores, 4, stores.clientUrl(), "1m")).contains("not in --source");
        stores.etcd.call(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
    }
}
