package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthenticateRequest;
import dev.paxoskv.etcd.CopiedChange;
import dev.paxoskv.etcd.CopiedPut;
import dev.paxoskv.etcd.CopiedRevision;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.FollowPhase;
import dev.paxoskv.etcd.FollowReport;
import dev.paxoskv.etcd.FollowStatusRequest;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.SetFollowStateRequest;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.main.CommandLineRun;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes through all phases of following, with the test as the follower. */
@Tag("full")
class FollowingClusterIT {
    private static final PutRequest PUT = GrpcClient.putRequest("own", ByteString.EMPTY);

    @TempDir
    private Path directory;

    @Test
    void allMembersStayClosedUntilTheCutOverAndARestoredSnapshotIsLive() throws Exception {
        Path saved = directory.resolve("copy.snapshot");
        try (TestCluster cluster = new TestCluster(1, directory.resolve("copy"))) {
            Member second = cluster.newcomer(1, NodePorts.free(1).getFirst());
            assertThat(restore(cluster, EtcdSnapshots.in(directory), "--follow", "--bump-revision=1")
                            .errors())
                    .contains("omit --bump-revision");
            assertThat(restore(cluster, EtcdSnapshots.in(directory), "--follow").exitCode())
                    .isZero();
            Member first = cluster.start().member(0);
            copyARevision(first);
            first.process().kill();
            second.process().start();
            cluster.start();
            assertThat(probe(first, "/health")).isEqualTo(503);

            Await.until(
                    "the node can join",
                    TestCluster.PATIENCE,
                    () -> second.http().status().has("name"));
            assertThat(run(first, "member", "add", second.http().url()).exitCode())
                    .isZero();
            second.awaitReady();
            assertStandsBy(second);
            assertThat(run(second, "snapshot", "save", saved.toString()).exitCode())
                    .isZero();
            cutOver(first, second);
        }
        try (TestCluster rehearsal = new TestCluster(1, directory.resolve("rehearsal"))) {
            assertThat(restore(rehearsal, saved, "--follow").errors()).contains("needs a snapshot of etcd");
            assertThat(restore(rehearsal, saved).exitCode()).isZero();
            var status = follow(rehearsal.start().member(0)).status(FollowStatusRequest.getDefaultInstance());
            assertThat(status.getPhase()).isEqualTo(FollowPhase.LIVE);
        }
    }

    private static void copyARevision(Member member) {
        CopiedPut.Builder put = CopiedPut.newBuilder()
                .setKey(ByteString.copyFromUtf8("copied"))
                .setCreateRevision(14)
                .setVersion(1);
        var request = ApplyRevisionsRequest.newBuilder()
                .setExpectedPhase(FollowPhase.FOLLOWING)
                .setSourceClusterId(-1)
                .setExpectedRevision(13)
                .addRevisions(CopiedRevision.newBuilder()
                        .addChanges(CopiedChange.newBuilder().setPut(put)))
                .build();
        var malformed = request.toBuilder()
                .addRevisions(CopiedRevision.newBuilder().addChanges(CopiedChange.newBuilder()))
                .build();
        var follower = follow(member);
        assertThatThrownBy(() -> follower.apply(malformed)).hasMessageStartingWith("INVALID_ARGUMENT");
        assertThat(follower.apply(request).getRevision()).isEqualTo(14);
        assertThatThrownBy(() -> follower.apply(request)).hasMessageStartingWith("FAILED_PRECONDITION");
        var report = FollowReport.newBuilder()
                .setLagMillis(250)
                .setComparedRevision(14)
                .addObstacles("a planted one")
                .build();
        assertThat(follower.report(report).getSourceAuthRevision()).isEqualTo(9);
    }

    private static void assertStandsBy(Member member) throws Exception {
        assertThat(probe(member, "/readyz")).isEqualTo(503);
        assertThat(probe(member, "/health?exclude=FOLLOWING")).isEqualTo(200);
        assertThatThrownBy(() -> kv(member).put(PUT).get()).hasMessageContaining("UNAVAILABLE: this cluster follows");
        assertThat(run(member, "diagnose").output())
                .asString(UTF_8)
                .contains("250 ms", "equal at revision 14", "a planted one");
        assertThat(member.http().text("/q/metrics").orElseThrow())
                .containsPattern("paxoskv_follow_lag_seconds\\S* 0.25");
    }

    private static void cutOver(Member first, Member second) throws Exception {
        var follower = follow(first);
        var step = SetFollowStateRequest.newBuilder()
                .setExpectedPhase(FollowPhase.FOLLOWING)
                .setPhase(FollowPhase.SEALED);
        step.setExpectedAttempt(follower.setState(step.build()).getAttempt()).setExpectedPhase(FollowPhase.SEALED);
        assertThatThrownBy(() -> kv(second).put(PUT).get()).hasMessageContaining("UNAVAILABLE: the cut-over");
        assertThat(probe(first, "/health")).isEqualTo(503);

        var waiting = kv(second).put(PUT);
        assertThat(follower.setState(step.setFinalRevision(14).build()).getFinalRevision())
                .isEqualTo(14);
        assertThat(probe(first, "/health")).isEqualTo(200);
        assertThat(waiting.isDone()).isFalse();
        assertThat(follower.setState(step.setPhase(FollowPhase.LIVE).build()).getPhase())
                .isEqualTo(FollowPhase.LIVE);
        assertThat(waiting.get().getHeader().getRevision()).isEqualTo(15);
    }

    private static CommandLineRun restore(TestCluster cluster, Path snapshot, String... options) {
        List<String> words = new ArrayList<>(
                List.of("snapshot", "restore", snapshot.toString(), "--name=n1", "--data-dir=" + cluster.data(0)));
        words.addAll(cluster.member(0).ports().flags());
        words.addAll(List.of(options));
        return CommandLineRun.of(words.toArray(String[]::new));
    }

    private static CommandLineRun run(Member member, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--endpoints=" + member.http().url(), "--user=root", "--password=secret"));
        return CommandLineRun.of(words.toArray(String[]::new));
    }

    private static int probe(Member member, String target) {
        return member.http().send(member.http().request(target)).statusCode();
    }

    private static FollowGrpc.FollowBlockingStub follow(Member member) {
        return FollowGrpc.newBlockingStub(asRoot(member)).withDeadlineAfter(5, TimeUnit.MINUTES);
    }

    private static KVGrpc.KVFutureStub kv(Member member) {
        return KVGrpc.newFutureStub(asRoot(member)).withDeadlineAfter(5, TimeUnit.MINUTES);
    }

    private static Channel asRoot(Member member) {
        var login = AuthenticateRequest.newBuilder()
                .setName("root")
                .setPassword("secret")
                .build();
        var auth = AuthGrpc.newBlockingStub(member.grpc().channel()).withDeadlineAfter(5, TimeUnit.MINUTES);
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                GrpcClient.answered(() -> auth.authenticate(login).getToken()));
        return ClientInterceptors.intercept(
                member.grpc().channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
