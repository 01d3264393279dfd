package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests members with a hung disk. Uses real threads. The timeout only ends a test that hangs. */
@Timeout(300)
@Tag("ci")
class HungDiskTest {
    private static final int WINDOW_BYTES = 1 << 16;
    private static final Tuning SMALL_WINDOWS =
            new Tuning(5, 3, 10, WINDOW_BYTES, 256, WINDOW_BYTES, WINDOW_BYTES, 1 << 20, 65_536, 16_384, WINDOW_BYTES);
    private static final byte[] VALUE = new byte[1 << 14];

    private final List<HangingStorage> disks = new ArrayList<>();
    private LocalReplicas cluster;
    private List<Replica> nodes;

    @BeforeEach
    void start(@TempDir Path directory) {
        ReplicaOptions options = new ReplicaOptions(
                SMALL_WINDOWS,
                Duration.ofMillis(20),
                Limits.DEFAULT,
                Duration.ofSeconds(60),
                1 << 20,
                Duration.ofSeconds(1),
                ReplicaOptions.Tail.DEFAULT,
                1 << 20);
        cluster = new LocalReplicas(directory, 3, options, storage -> {
            disks.add(new HangingStorage(storage));
            return disks.getLast();
        });
        nodes = cluster.startAll();
        put(nodes.getFirst(), "first");
    }

    @AfterEach
    void end() {
        disks.forEach(disk -> disk.hang(false));
        cluster.close();
    }

    @Test
    void writesContinueUnderNewLeaderWhileLeaderDiskHangs() {
        int leader = leader();
        disks.get(leader).hang(true);
        Replica other = nodes.get((leader + 1) % 3);
        int written = 0;
        while (leader() == leader) {
            put(other, "key-" + written++);
        }
        int successor = leader();
        for (int i = 0; i < 50; i++) {
            put(other, "later-" + i);
        }
        assertThat(leader()).isNotEqualTo(leader);
        if (Tier.isFull()) { // a slow machine can cause another election
            assertThat(leader()).as("the new leader stays the leader").isEqualTo(successor);
        }

        releaseDisk(leader);
        assertThat(read(nodes.get(leader))).isEqualTo(read(other));
    }

    @Test
    void followerWithHungDiskBlocksNoWritesAndBuffersLittle() {
        int follower = (leader() + 1) % 3;
        HangingStorage disk = disks.get(follower);
        disk.hang(true);
        Replica other = nodes.get((follower + 1) % 3);
        for (int i = 0; i < 100; i++) {
            put(other, "key-" + i);
        }
        releaseDisk(follower);
        assertThat(read(nodes.get(follower))).isEqualTo(read(other));
        assertThat(disk.largestBatch()).isLessThan(8 * WINDOW_BYTES);
    }

    /** A start takes the log's values up to the last checkpoint for the chosen ones. */
    @Test
    void checkpointWaitsForLog() {
        int follower = (leader() + 1) % 3;
        HangingStorage disk = disks.get(follower);
        Replica hung = nodes.get(follower);
        Replica other = nodes.get((follower + 1) % 3);
        awaitReady(hung);
        put(other, "journaled");
        disk.hang(true);
        for (int i = 0; !hung.status().detail().equals(Failures.HUNG_DISK); i++) {
            put(other, "key-" + i);
        }
        releaseDisk(follower);
        assertThat(read(hung)).isEqualTo(read(other));
        assertThat(disk.hasSavedAheadOfLog()).isFalse();
    }

    /** Small writes, so that the member's memory lasts. The other members' checkpoints show that one is due. */
    @Test
    void dueCheckpointDoesNotStopTheApplier() {
        int follower = (leader() + 1) % 3;
        Replica hung = nodes.get(follower);
        HangingStorage healthy = disks.get((follower + 1) % 3);
        awaitReady(hung);
        put(hung, "journaled");
        disks.get(follower).hang(true);

        int enough = healthy.checkpoints() + 3;
        while (healthy.checkpoints() < enough) {
            assertThat(hung.write(Operation.Put.of(new byte[1], new byte[1])).join())
                    .isInstanceOf(Reply.PutReply.class);
            Await.nextCheck();
        }

        while (hung.impairment() != Impairment.HUNG_DISK) {
            Await.nextCheck();
        }
        int postponed = disks.get(follower).checkpoints();
        releaseDisk(follower);
        while (disks.get(follower).checkpoints() == postponed) {
            Await.nextCheck();
        }
        assertThat(disks.get(follower).hasSavedAheadOfLog()).isFalse();
    }

    @Test
    void memberThatLagsBecauseOfItsDiskIsNotReady() {
        int follower = (leader() + 1) % 3;
        Replica hung = nodes.get(follower);
        Replica other = nodes.get((follower + 1) % 3);
        awaitReady(hung);
        disks.get(follower).hang(true);
        for (int i = 0; !hung.status().detail().equals(Failures.HUNG_DISK); i++) {
            put(other, "key-" + i);
        }
        assertThat(hung.status().isReady()).isFalse();
        assertThat(hung.readUnlessObstructed(Principal.NODE)).failsWithin(Duration.ofSeconds(30));
        while (!hung.read(Consistency.LINEARIZABLE).isCompletedExceptionally()) {
            Await.nextCheck(); // other clients wait until the disk counts as hung
        }
        assertThat(hung.read(Consistency.STALE)).isCompleted();

        releaseDisk(follower);
        assertThat(read(hung)).isEqualTo(read(other));
    }

    @Test
    void memberWithHungDiskReportsItsStatus() {
        int follower = (leader() + 1) % 3;
        Replica hung = nodes.get(follower);
        read(hung);
        while (hung.status().storedBytes() == 0) {
            Await.nextCheck();
        }
        disks.get(follower).hang(true);
        assertThat(hung.confirmed()).succeedsWithin(Duration.ofSeconds(60));
        assertThat(hung.status().storedBytes()).isEqualTo(1);
    }

    private int leader() {
        while (true) {
            for (int i = 0; i < nodes.size(); i++) {
                if (nodes.get(i).status().role() == Role.LEADER) {
                    return i;
                }
            }
            Await.nextCheck();
        }
    }

    private void releaseDisk(int node) {
        disks.get(node).hang(false);
        awaitReady(nodes.get(node));
    }

    private static void awaitReady(Replica node) {
        while (!node.status().isReady()) {
            Await.nextCheck();
        }
    }

    private static void put(Replica node, String key) {
        assertThat(node.write(Operation.Put.of(key.getBytes(UTF_8), VALUE)).join())
                .isInstanceOf(Reply.PutReply.class);
    }

    private static long read(Replica node) {
        return node.read(Consistency.LINEARIZABLE).join().revision();
    }
}
