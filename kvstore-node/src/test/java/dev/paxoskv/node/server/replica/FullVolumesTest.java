package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests clusters with full volumes. Uses real threads and files, and simulated volume sizes. */
@Timeout(300)
@Tag("ci")
class FullVolumesTest {
    private final List<SmallVolume> volumes = new ArrayList<>();
    private LocalReplicas cluster;
    private List<Replica> nodes;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new LocalReplicas(directory, 3, ReplicaOptions.defaults(), storage -> {
            volumes.add(new SmallVolume(storage));
            return volumes.getLast();
        });
        nodes = cluster.startAll();
        put(nodes.getFirst(), "before");
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.failures).isEmpty();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Await.nextCheck();
        }
    }

    private static Reply write(Replica node, Operation operation) {
        return node.write(operation).join();
    }

    private static void put(Replica node, String key) {
        assertThat(write(node, Operation.Put.of(key.getBytes(UTF_8), key.getBytes(UTF_8))))
                .isInstanceOf(Reply.PutReply.class);
    }

    private int leader() {
        await(() -> nodes.stream().anyMatch(node -> node.status().role() == Role.LEADER));
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).status().role() == Role.LEADER) {
                return i;
            }
        }
        return leader();
    }

    @Test
    void rejectsOnlyNewDataWithoutQuorumWithSpace() {
        volumes.get(0).use(900);
        volumes.get(1).use(900);
        Operation add = Operation.Put.of("more".getBytes(UTF_8), new byte[1]);
        for (Replica node : nodes) {
            await(() -> node.status().space().fullMembers().size() == 2);
            assertThat(write(node, add))
                    .isInstanceOfSatisfying(
                            Reply.Failure.class,
                            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.NO_SPACE));
            assertThat(node.status().isReady()).isTrue();
            assertThat(node.read(Consistency.LINEARIZABLE).join().get("before".getBytes(UTF_8)))
                    .isNotNull();
        }
        assertThat(write(nodes.getFirst(), new Operation.DeleteRange("before".getBytes(UTF_8), new byte[0], false)))
                .isInstanceOf(Reply.DeleteReply.class);
        assertThat(write(nodes.getLast(), new Operation.Compact(2))).isInstanceOf(Reply.CompactReply.class);

        volumes.get(0).use(0);
        await(() -> nodes.stream()
                .allMatch(node -> node.status().space().fullMembers().size() == 1));
        nodes.forEach(node -> put(node, "after"));
    }

    @Test
    void fullLeaderTransfersLeadershipToMemberWithSpace() {
        int full = leader();
        volumes.get(full).use(850);
        await(() -> nodes.get(full).status().role() != Role.LEADER && leader() != full);
        nodes.forEach(node -> put(node, "after"));
    }

    @Test
    void stalledLeaderStepsDownAndCatchesUpLater() {
        int full = leader();
        Replica stalled = nodes.get(full);
        volumes.get(full).stall(true);
        List<Replica> others = new ArrayList<>(nodes);
        others.remove(stalled);
        await(() -> others.stream().anyMatch(node -> node.status().role() == Role.LEADER));
        await(() -> stalled.status().space().state() == State.STALLED);
        for (int i = 0; i < 100; i++) {
            put(others.get(i % 2), "key-" + i);
        }
        NodeStatus status = stalled.status();
        assertThat(status.isReady()).isFalse();
        assertThat(status.detailCode()).isEqualTo(new DetailCode.VolumeFull());
        assertThat(status.withFence(1).detailCode()).isEqualTo(status.detailCode());
        assertThat(status.withDetail("another cause").detailCode()).isNull();
        ReadView old = stalled.read(Consistency.STALE).join();
        assertThat(old.get("before".getBytes(UTF_8))).isNotNull();
        assertThat(old.get("key-99".getBytes(UTF_8))).isNull();

        volumes.get(full).stall(false);
        await(() -> stalled.status().isReady());
        assertThat(stalled.read(Consistency.LINEARIZABLE).join().get("key-99".getBytes(UTF_8)))
                .isNotNull();
    }
}
