package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a member with a flipped bit in its store file. It never serves the damaged value, and gets an intact copy. */
@Timeout(300)
@Tag("ci")
class StateRepairTest {
    private static final int KEYS = 60; // more than the caches of a member hold

    /** Several keys, because the member may still have some in memory. */
    private static final List<Integer> DAMAGED =
            IntStream.range(0, 10).mapToObj(i -> 25 + i).toList();

    private static final int VALUE_BYTES = 100_000;

    /** The time for each frame of a slow transfer. */
    private static final long FRAME_NANOS = 10_000_000;

    /** The data of three members, by the number of their checkpoints. */
    @TempDir
    static Path written;

    @TempDir
    Path directory;

    /** Starts the test with three members that have all keys and this number of checkpoints. */
    private void begin(int checkpoints) {
        Path data = written.resolve(Integer.toString(checkpoints));
        if (!Files.exists(data)) {
            write(data, 3, KEYS, checkpoints);
        }
        copy(data, directory);
    }

    /** Writes values and makes checkpoints. Later checkpoints prevent a fallback to one without the last value. */
    private static void write(Path directory, int members, int keys, int checkpoints) {
        for (int checkpoint = 0; checkpoint < checkpoints; checkpoint++) {
            try (LocalReplicas cluster = new LocalReplicas(directory, members, ReplicaOptions.defaults())) {
                List<Replica> all = cluster.startAll();
                for (int i = 0; i < (checkpoint == 0 ? keys : 1); i++) {
                    put(all.getFirst(), i);
                }
                all.forEach(member -> awaitRead(member, 0));
            }
        }
    }

    @Test
    void scrubFindsDamage() {
        repairs((cluster, first) -> cluster.storage(2).scrub(read -> {}));
    }

    @Test
    void readFindsDamage() {
        repairs((cluster, first) -> {});
    }

    @Test
    void commandFindsDamage() {
        List<Compare> unchanged = DAMAGED.stream()
                .map(each -> Compare.value(bytes(each), Compare.Result.EQUAL, value(each)))
                .toList();
        Operation command = new Operation.Txn(unchanged, List.of(Operation.Put.of(bytes(0), value(0))), List.of());
        repairs((cluster, first) -> assertThat(first.write(command).join()).isInstanceOf(Reply.TxnReply.class));
    }

    /** Damages a running member. The finder may detect the damage; otherwise, a read of the value detects it. */
    private void repairs(BiConsumer<LocalReplicas, Replica> finder) {
        begin(1);
        try (LocalReplicas cluster = open()) {
            List<Replica> members = cluster.startAll();
            awaitRead(members.getLast(), 0);
            damage();
            finder.accept(cluster, members.getFirst());
            DAMAGED.forEach(each -> awaitRead(members.getLast(), each));
            assertRepaired(cluster, members);
        }
    }

    @Test
    void startFindsDamage() {
        begin(4);
        damageHeads();
        try (LocalReplicas cluster = open()) {
            List<Replica> members = cluster.startAll();
            DAMAGED.forEach(each -> awaitRead(members.getLast(), each));
            assertRepaired(cluster, members);
        }
        try (LocalReplicas cluster = open()) {
            assertThat(cluster.storage(2).stateDamage()).isEmpty();
        }
    }

    /** The only other running member has a snapshot from before the last checkpoint of the damaged member. */
    @Tag("full")
    @Test
    void cancelsOlderSnapshotAtFirstFrame() {
        begin(4);
        try (LocalReplicas cluster = open()) {
            cluster.start(1);
            put(cluster.start(2), 0);
        }
        damageHeads();
        try (LocalReplicas cluster = open()) {
            Replica lagging = cluster.start(0);
            lagging.snapshots().open(cluster.member(2).id(), 0).join().close();
            List<Long> requested = new CopyOnWriteArrayList<>();
            cluster.frames = requested::add;
            Replica damaged = cluster.start(2);
            while (requested.size() < 2 && cluster.failures.isEmpty()) {
                Await.nextCheck();
            }
            assertThat(requested).containsOnly(0L);
            Replica current = cluster.start(1);
            awaitRead(damaged, 0);
            assertRepaired(cluster, List.of(lagging, current, damaged));
        }
    }

    @Test
    void damagedMemberReportsRepairWhileOthersServe() {
        begin(4);
        damageHeads();
        try (LocalReplicas cluster = open()) {
            cluster.frames = frame -> false; // no snapshot gets through
            List<Replica> members = cluster.startAll();
            Replica damaged = members.getLast();
            put(members.getFirst(), KEYS);
            assertThat(damaged.status().state()).isEqualTo(NodeStatus.State.REPAIRING);
            assertThat(damaged.status().isReady()).isFalse();
            for (Consistency consistency : Consistency.values()) {
                assertThat(damaged.read(consistency))
                        .failsWithin(Duration.ofSeconds(60))
                        .withThrowableThat()
                        .withMessageContaining("repairing its damaged data");
            }
            cluster.frames = frame -> true;
            awaitRead(damaged, KEYS);
            assertRepaired(cluster, members);
        }
    }

    @Test
    void damagedLeaderTransfersLeadership() {
        begin(1);
        try (LocalReplicas cluster = open()) {
            cluster.frames = frame -> false; // no snapshot gets through
            List<Replica> members = cluster.startAll();
            Replica damaged = members.getLast();
            awaitRead(damaged, 0);
            while (damaged.status().role() != Role.LEADER) {
                members.getFirst().transfer(damaged.status().member()).join();
            }
            damage();
            cluster.storage(2).scrub(read -> {});
            assertThat(cluster.storage(2).stateDamage()).isPresent();
            while (members.stream().limit(2).noneMatch(other -> other.status().role() == Role.LEADER)) {
                Await.nextCheck();
            }
        }
    }

    /** Such a member needs a snapshot for two reasons. */
    @Test
    void repairsDamagedMemberBehindTruncatedLogs() {
        begin(4);
        damageHeads();
        ReplicaOptions defaults = ReplicaOptions.defaults();
        ReplicaOptions smallTail = new ReplicaOptions(
                defaults.tuning(),
                defaults.tick(),
                defaults.limits(),
                defaults.requestTimeout(),
                1 << 15,
                defaults.checkpointInterval(),
                new ReplicaOptions.Tail(10, 1 << 10),
                defaults.applyQueueBytes());
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, smallTail)) {
            List<Replica> members = new ArrayList<>(List.of(cluster.start(0), cluster.start(1)));
            long next = cluster.storage(2).recovered().chosenUpTo() + 1;
            while (cluster.storage(0).log().firstSlot() <= next
                    || cluster.storage(1).log().firstSlot() <= next) {
                put(members.getFirst(), 0);
            }
            AtomicInteger transfers = new AtomicInteger();
            cluster.frames = frame -> {
                transfers.addAndGet(frame == 0 ? 1 : 0);
                LockSupport.parkNanos(FRAME_NANOS);
                return true;
            };
            members.add(cluster.start(2));
            while (!members.getLast().status().isReady()) {
                assertThat(transfers).hasValueLessThanOrEqualTo(2);
                Await.nextCheck();
            }
            assertRepaired(cluster, members);
        }
    }

    @Test
    void singleMemberStopsAndSuggestsRestore() {
        write(directory, 1, 1, 4);
        DamagedStore.flipBitInHead(directory.resolve("n0"), key(0), VALUE_BYTES);
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, ReplicaOptions.defaults())) {
            cluster.start(0);
            while (cluster.failures.isEmpty()) {
                Await.nextCheck();
            }
            assertThat(cluster.failures).singleElement().asString().contains("damaged", "snapshot restore");
        }
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private LocalReplicas open() {
        return new LocalReplicas(directory, 3, ReplicaOptions.defaults());
    }

    private void damage() {
        DAMAGED.forEach(each -> DamagedStore.flipBit(directory.resolve("n2"), key(each), value(each)));
    }

    /** Damages what a start reads. */
    private void damageHeads() {
        DAMAGED.forEach(each -> DamagedStore.flipBitInHead(directory.resolve("n2"), key(each), VALUE_BYTES));
    }

    private static void assertRepaired(LocalReplicas cluster, List<Replica> members) {
        put(members.getLast(), KEYS + 1);
        assertThat(cluster.installed).hasPositiveValue();
        assertThat(cluster.failures).isEmpty();
        ReadView expected = members.getFirst().read(Consistency.LINEARIZABLE).join();
        for (Replica member : members) {
            ReadView view = member.read(Consistency.LINEARIZABLE).join();
            assertThat(view.revision()).isEqualTo(expected.revision());
            assertThat(view.hash(view.revision())).isEqualTo(expected.hash(expected.revision()));
        }
    }

    /** Reads until the member answers. The answer must be correct. */
    private static void awaitRead(Replica member, int number) {
        while (true) {
            try {
                KeyValue found = member.read(Consistency.LINEARIZABLE).join().get(bytes(number));
                assertThat(found == null ? null : found.value()).isEqualTo(value(number));
                return;
            } catch (DamagedStateException notServed) {
                Await.nextCheck();
            } catch (CompletionException unavailable) {
                assertThat(unavailable.getCause()).isInstanceOf(RequestException.class);
                Await.nextCheck();
            }
        }
    }

    private static void put(Replica member, int number) {
        assertThat(member.write(Operation.Put.of(bytes(number), value(number))).join())
                .isInstanceOf(Reply.PutReply.class);
    }

    private static String key(int number) {
        return "key-" + number + ".";
    }

    private static byte[] bytes(int number) {
        return key(number).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
