package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.MemberAddRequest;
import dev.paxoskv.etcd.MemberListRequest;
import dev.paxoskv.etcd.MemberListResponse;
import dev.paxoskv.etcd.MemberPromoteRequest;
import dev.paxoskv.etcd.MemberRemoveRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.node.main.CommandLineRun;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a cluster that etcd's tools manage: members are added first, and start later from etcd's flags. */
@Tag("full")
class AddFirstIT {
    private static final String KEPT_OUT = "has already started with another directory";

    private final List<NodePorts> ports = NodePorts.free(3);
    private final List<GrpcClient> clients =
            ports.stream().map(each -> new GrpcClient(each, GrpcClient.TIMEOUT)).toList();
    private final List<NodeProcess> processes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        processes.forEach(NodeProcess::close);
        clients.forEach(GrpcClient::close);
    }

    @Test
    void membersJoinAndLeaveAndWipedOnesStayOut() {
        NodeProcess founder = node(0, "first", clientUrl(0)).start();
        long first = awaitReady(0);

        long second = add(1, true);
        assertThat(listed(0, second).getName()).isEmpty();
        NodeProcess learner = node(1, "second", clientUrl(1)).start();
        assertThat(awaitReady(1)).isEqualTo(second);
        assertThat(listed(0, second).getName()).isEqualTo("m1");
        until(() -> !listed(0, second).getIsLearner()
                || cluster(0)
                        .memberPromote(
                                MemberPromoteRequest.newBuilder().setID(second).build())
                        .hasHeader());

        long third = add(2, false);
        NodeProcess voter = node(2, "third", clientUrl(2)).start();
        assertThat(awaitReady(2)).isEqualTo(third);

        learner.kill();
        awaitKeptOut(node(1, "second-wiped", clientUrl(1)));
        List<String> urls =
                List.of(clientUrl(1), "http://localhost:" + ports.get(1).grpc());
        node(1, "second", String.join(",", urls)).start();
        assertThat(awaitReady(1)).isEqualTo(second);
        until(() -> listed(1, second).getClientURLsList().equals(urls));

        founder.kill();
        awaitKeptOut(node(0, "first-wiped", clientUrl(0)).with("PAXOSKV_CLUSTER_FOUNDING_DELAY", "5m"));
        NodeProcess hasty = node(0, "first-hasty", clientUrl(0)).start();
        until(() -> hasty.output().contains("has founded a second cluster"));
        until(() -> hasty.output().contains("started in"));
        assertThat(hasty.output()).as("it has no HTTP port").doesNotContain("Listening on");
        try (GrpcClient misled = new GrpcClient(ports.getFirst(), GrpcClient.TIMEOUT)) {
            assertThatThrownBy(() -> misled.stub().put(GrpcClient.putRequest("k", ByteString.EMPTY)))
                    .as("the connection fails, so clients use other members")
                    .hasMessageStartingWith("UNAVAILABLE")
                    .hasMessageNotContaining("etcdserver");
        }
        assertThat(list(1).getMembersList())
                .extracting(each -> each.getID())
                .containsExactlyInAnyOrder(first, second, third);

        remove(first);
        remove(third);
        assertThat(voter.awaitEnd(TestCluster.PATIENCE))
                .as("the exit code of a removed member")
                .isZero();
        GrpcClient.answered(() -> clients.get(1).stub().put(GrpcClient.putRequest("k", ByteString.EMPTY)));
    }

    /** The first member lists only itself, so it would found a cluster on empty data. The second one does not list the third. */
    @Test
    void oldMembersRejoinAfterARecoveryThatKeepsThem() {
        List<NodeProcess> old = new ArrayList<>();
        for (int index = 0; index < 3; index++) {
            if (index > 0) {
                add(index, false);
            }
            old.add(node(index, "data" + index, clientUrl(index)).start());
            awaitReady(index);
        }
        put(0, "early");
        long clusterId = list(0).getHeader().getClusterId();
        old.getFirst().pause();
        assertThat(Commands.succeeds("cp", "-Rp", directory + "/data0", directory + "/snapshot"))
                .isTrue();
        old.getFirst().resume();
        old.get(1).kill();
        put(2, "late");
        old.getFirst().kill();

        NodeProcess rolledBack = node(0, "snapshot", clientUrl(0)).start();
        assertThat(rolledBack.awaitEnd(TestCluster.PATIENCE))
                .as(rolledBack::output)
                .isOne();
        assertThat(rolledBack.output()).contains("--keep-members").doesNotContain("--acknowledge-data-loss");
        String cluster = "%016x".formatted(clusterId);
        String[] command = {
            "recover", "--data-dir", directory + "/snapshot", "--acknowledge-data-loss", cluster, "--keep-members"
        };
        assertThat(CommandLineRun.of(command).errors()).contains("Nothing was changed");
        old.get(2).kill();
        command[2] = directory + "/data2";
        assertThat(CommandLineRun.of(command).exitCode()).isZero();
        node(2, "data2", clientUrl(2)).start();
        awaitReady(2);

        node(0, "snapshot", clientUrl(0)).start();
        awaitReady(0);
        NodeProcess unaware = node(1, "data1", clientUrl(1)).start();
        assertThat(unaware.awaitEnd(TestCluster.PATIENCE)).as(unaware::output).isOne();
        assertThat(unaware.output()).contains("Start it again");
        node(1, "data1", clientUrl(1)).start();
        awaitReady(1);

        assertThat(list(0).getMembersList()).hasSize(3).noneMatch(each -> each.getIsLearner());
        RangeRequest late = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("late"))
                .build();
        clients.forEach(each -> assertThat(
                        GrpcClient.answered(() -> each.stub().range(late)).getCount())
                .isOne());
        assertThat(directory.resolve("snapshot/before-recovery-1")).isNotEmptyDirectory();
        assertThat(directory.resolve("data1/before-recovery-1")).isNotEmptyDirectory();
    }

    private void put(int through, String key) {
        GrpcClient.answered(() -> clients.get(through).stub().put(GrpcClient.putRequest(key, ByteString.EMPTY)));
    }

    /** As with kubeadm, the list of a node ends with the node itself. */
    private NodeProcess node(int index, String data, String advertised) {
        String list = IntStream.rangeClosed(0, index)
                .mapToObj(each -> "m" + each + "=" + peerUrl(each))
                .collect(Collectors.joining(","));
        processes.add(new NodeProcess(
                List.of(
                        "etcd",
                        "--name=m" + index,
                        "--data-dir=" + directory.resolve(data),
                        "--listen-client-urls=" + clientUrl(index),
                        "--advertise-client-urls=" + advertised,
                        "--listen-peer-urls=" + peerUrl(index),
                        "--initial-advertise-peer-urls=" + peerUrl(index),
                        "--initial-cluster=" + list,
                        "--initial-cluster-state=" + (index == 0 ? "new" : "existing")),
                directory.resolve(processes.size() + ".log")));
        return processes.getLast();
    }

    private String peerUrl(int index) {
        return "http://" + NodePorts.HOST + ":" + ports.get(index).peer();
    }

    private String clientUrl(int index) {
        return "http://" + NodePorts.HOST + ":" + ports.get(index).grpc();
    }

    private ClusterGrpc.ClusterBlockingStub cluster(int index) {
        return ClusterGrpc.newBlockingStub(clients.get(index).channel()).withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    private MemberListResponse list(int through) {
        return GrpcClient.answered(() -> cluster(through)
                .memberList(MemberListRequest.newBuilder().setLinearizable(true).build()));
    }

    private dev.paxoskv.etcd.Member listed(int through, long id) {
        return list(through).getMembersList().stream()
                .filter(each -> each.getID() == id)
                .findFirst()
                .orElseThrow();
    }

    private long add(int index, boolean learner) {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(peerUrl(index))
                .setIsLearner(learner)
                .build();
        return GrpcClient.answered(() -> cluster(0).memberAdd(request))
                .getMember()
                .getID();
    }

    private void remove(long id) {
        GrpcClient.answered(() -> cluster(1)
                .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build()));
    }

    /** Waits for the node that started last, and returns its member id. */
    private long awaitReady(int index) {
        until(() -> processes.getLast().output().contains("ready to serve client requests"));
        return list(index).getHeader().getMemberId();
    }

    private void awaitKeptOut(NodeProcess wiped) {
        wiped.start();
        assertThat(wiped.awaitEnd(TestCluster.PATIENCE)).as(wiped::output).isOne();
        assertThat(wiped.output()).contains(KEPT_OUT).doesNotContain("formed cluster", "joined cluster");
    }

    private void until(BooleanSupplier condition) {
        NodeProcess newest = processes.getLast();
        Await.until(newest::output, TestCluster.PATIENCE, () -> {
            assertThat(newest.isAlive()).as(newest::output).isTrue();
            try {
                return condition.getAsBoolean();
            } catch (StatusRuntimeException notYet) {
                return false;
            }
        });
    }
}
