package dev.paxoskv.node.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotReader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that lag behind truncated logs or have a damaged log, and backups. Uses real threads and files. */
@Timeout(300)
@Tag("ci")
class CatchUpTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final byte[] VALUE = new byte[2_000];
    private static final int LARGE_VALUES = 12;

    @TempDir
    Path directory;

    @Test
    void lateNodeInstallsSnapshot() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            Replica late = cluster.start(2);
            assertSameState(late, first);
            assertThat(cluster.installed).hasPositiveValue();
            put(late, "after", "the snapshot");
            assertThat(get(first, "after")).isEqualTo("the snapshot");
            cluster.stop(late);
            assertSameState(cluster.start(2), first);
        }
    }

    @Test
    void resumesInterruptedTransfer() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            List<Long> requested = new CopyOnWriteArrayList<>();
            cluster.frames = frame -> {
                boolean before = requested.contains(frame);
                requested.add(frame);
                return before || frame == 0; // each frame but the first fails once
            };
            assertSameState(cluster.start(2), first);
            assertThat(cluster.installed).hasPositiveValue();
            assertThat(requested).containsOnlyOnce(0L);
            assertThat(requested.stream().filter(frame -> frame == 2).count()).isEqualTo(2);
        }
    }

    @Test
    void reportsHowFarItsBestTransferHasCome() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            CompletableFuture<Replica> late = new CompletableFuture<>();
            List<NodeStatus> atSecondFrame = new CopyOnWriteArrayList<>();
            List<NodeStatus> atBreak = new CopyOnWriteArrayList<>();
            cluster.frames = frame -> {
                if (frame == 1 || frame == 2) {
                    await(() -> late.join().status().detailCode() != null);
                    (frame == 1 ? atSecondFrame : atBreak).add(late.join().status());
                }
                return frame < 2 || atSecondFrame.size() > 2;
            };
            late.complete(cluster.start(2));
            assertSameState(late.join(), first);
            assertThat(atSecondFrame.get(1).detailCode())
                    .isInstanceOf(DetailCode.ReceivingSnapshot.class)
                    .isEqualTo(atBreak.getFirst().detailCode())
                    .isNotEqualTo(atSecondFrame.get(0).detailCode());
            // operators up to release 0.4 know only this text
            assertThat(atSecondFrame.get(1).detail())
                    .startsWith("this member is lagging and copies the state of another member: ")
                    .isNotEqualTo(atSecondFrame.get(0).detail());
        }
    }

    @Test
    void restartsTransferWithoutProgress() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            AtomicInteger rejected = new AtomicInteger();
            cluster.frames = frame -> frame == 0 || rejected.incrementAndGet() > 6;
            assertSameState(cluster.start(2), first);
            assertThat(cluster.installed).hasPositiveValue();
        }
    }

    @Test
    void fetchesADamagedFrameAgain() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            Set<Long> damaged = ConcurrentHashMap.newKeySet();
            cluster.damagedFrames = damaged::add;
            assertSameState(cluster.start(2), first);
            assertThat(damaged).hasSizeGreaterThan(3);
            assertThat(cluster.installed).hasValue(1);
        }
    }

    @Test
    void keepsServingItsStateWhileATransferHangs() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            List<Replica> nodes = cluster.startAll();
            Replica late = nodes.getLast();
            put(late, "k", "old");
            cluster.deaf.add(late.status().member());
            writeLargeState(cluster, nodes.getFirst());
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            CompletableFuture<Void> hangs = new CompletableFuture<>();
            cluster.frames = frame -> {
                if (frame == LARGE_VALUES) {
                    hangs.complete(null);
                    return released.join();
                }
                return true;
            };
            cluster.deaf.clear();
            hangs.join();

            assertThat(late.read(Consistency.STALE).join().size()).isEqualTo(1);
            try (FrameSource capture =
                    late.snapshots().open(cluster.member(0).id(), 0).join()) { // the applier makes it
                assertThat(capture.header().liveEntries()).isEqualTo(1);
            }
            released.complete(true);
            assertSameState(late, nodes.getFirst());
        }
    }

    @Test
    void canceledTransferFreesItsSpace() {
        List<SmallVolume> volumes = new ArrayList<>();
        List<NodeStorage> files = new ArrayList<>();
        StorageOptions littleMemory = new StorageOptions(1 << 20, 1, 1, StorageListener.NONE);
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(), littleMemory, storage -> {
            files.add(storage);
            volumes.add(new SmallVolume(storage));
            return volumes.getLast();
        })) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeLargeState(cluster, first);
            LongSupplier used =
                    () -> directory.resolve("n2/paxoskv.mv").toFile().length()
                            - files.getLast().space().usage().reusable();
            CompletableFuture<Void> full = new CompletableFuture<>();
            cluster.frames = frame -> {
                if (frame == LARGE_VALUES && !full.isDone()) {
                    await(() -> used.getAsLong() > 4 << 20);
                    volumes.getLast().use(950);
                    full.complete(null);
                }
                return true;
            };
            Replica late = cluster.start(2);
            full.join();
            await(() -> used.getAsLong() < 1 << 20);
            assertThat(cluster.installed).hasValue(0);

            volumes.getLast().use(0);
            assertSameState(late, first);
        }
    }

    /** Writes values that each fill a frame, and truncates the logs. */
    private static void writeLargeState(LocalReplicas cluster, Replica by) {
        for (int i = 0; i < LARGE_VALUES; i++) {
            put(by, "large" + i, "x".repeat(1 << 20));
        }
        writeUntilTruncated(cluster, by);
    }

    @Test
    void installationThatFillsTheVolumeWithItsVersionsIsAbandonedAndRetried() {
        List<FillingInstalls> volumes = new ArrayList<>();
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(), storage -> {
            volumes.add(new FillingInstalls(storage, FillingInstalls.Step.RECEIVING));
            return volumes.getLast().volume();
        })) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            assertSameState(cluster.start(2), first);
            assertThat(volumes.getLast().events()).startsWith("receiving", "receiving", "last step", "installed");
        }
    }

    /** For a snapshot in key order, the storage writes all versions again in the last step of an installation. */
    @Test
    void installationThatFillsTheVolumeInItsLastStepIsAbandonedAndRetried() {
        List<FillingInstalls> volumes = new ArrayList<>();
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(), storage -> {
            volumes.add(new FillingInstalls(storage, FillingInstalls.Step.LAST));
            return volumes.getLast().volume();
        })) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            assertSameState(cluster.start(2), first);
            assertThat(volumes.getLast().events()).startsWith("last step", "abandoned", "last step", "installed");
        }
    }

    @Test
    void failedInstallationKeepsOldStateAndIsRetried() {
        List<FailingStorage> disks = new ArrayList<>();
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options(), storage -> {
            disks.add(new FailingStorage(storage));
            return disks.getLast();
        })) {
            List<Replica> nodes = cluster.startAll();
            put(nodes.getLast(), "old", "state");
            cluster.stop(nodes.getLast());
            writeUntilTruncated(cluster, nodes.getFirst());
            disks.getLast().failInstalling();
            cluster.start(2);
            while (cluster.failures.isEmpty()) {
                Await.nextCheck();
            }
            assertThat(cluster.failures).singleElement().asString().contains("no space left");
        }
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica late = cluster.start(2);
            ReadView before = late.read(Consistency.STALE).join();
            assertThat(before.size()).isEqualTo(1);
            assertThat(before.get("old".getBytes(UTF_8))).isNotNull();
            Replica first = cluster.start(0);
            cluster.start(1);
            assertSameState(late, first);
            assertThat(cluster.installed).hasPositiveValue();
        }
    }

    @Test
    void snapshotCompletesPendingWrite() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            List<Replica> nodes = cluster.startAll();
            Replica deaf = nodes.getLast();
            for (Replica node : nodes) {
                put(node, "k", "0");
            }
            ensureFollower(cluster, deaf);
            Replica other = nodes.getFirst();
            cluster.deaf.add(deaf.status().member());
            CompletableFuture<Reply> write = deaf.write(Operation.Put.of("mine".getBytes(UTF_8), "v".getBytes(UTF_8)));
            while (other.read(Consistency.STALE).join().get("mine".getBytes(UTF_8)) == null) {
                Await.nextCheck();
            }
            writeUntilTruncated(cluster, other);
            assertThat(write).isNotDone();
            cluster.deaf.clear();
            assertThat(write.join()).isInstanceOf(Reply.PutReply.class);
            assertSameState(deaf, other);
            assertThat(cluster.installed).hasPositiveValue();
        }
    }

    private static void ensureFollower(LocalReplicas cluster, Replica node) {
        while (node.view().node().leader().member().equals(node.status().member())) {
            node.transfer(cluster.member(0).id()).join();
        }
    }

    /** The process may end meanwhile, and a start takes the log's values up to the saved state for the chosen ones. */
    @Test
    void installationSavesNoStateThatIsAheadOfLog() {
        List<HangingStorage> disks = new ArrayList<>();
        ReplicaOptions rareCheckpoints = options(1 << 20, new ReplicaOptions.Tail(10, 1 << 10));
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, rareCheckpoints, storage -> {
            disks.add(new HangingStorage(storage));
            return disks.getLast();
        })) {
            List<Replica> nodes = cluster.startAll();
            Replica other = nodes.getFirst();
            Replica late = nodes.getLast();
            put(late, "k", "0");
            ensureFollower(cluster, late);
            HangingStorage disk = disks.getLast();
            disk.hang(true);
            while (late.status().appliedIndex() <= disk.log().lastSlot()) {
                put(other, "k", "1");
            }
            cluster.deaf.add(late.status().member());
            writeUntilTruncated(cluster, other);
            cluster.deaf.clear();
            await(() -> disk.hasSavedAheadOfLog() || isInstallerWaiting());
            disk.hang(false);
            assertSameState(late, other);
            assertThat(cluster.installed).hasPositiveValue();
            assertThat(disk.hasSavedAheadOfLog()).isFalse();
        }
    }

    private static boolean isInstallerWaiting() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == Thread.State.WAITING)
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().equals(Installer.class.getName()));
    }

    @Test
    void runningMemberRejectsRequestsWhileItNeedsSnapshot() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            List<Replica> nodes = cluster.startAll();
            Replica deaf = nodes.getLast();
            for (Replica node : nodes) {
                put(node, "k", "0");
            }
            cluster.deaf.add(deaf.status().member());
            writeUntilTruncated(cluster, nodes.getFirst());
            cluster.frames = frame -> false;
            cluster.deaf.clear();
            while (!deaf.status().detail().contains("copies the state") || !hasLeader(deaf)) {
                Await.nextCheck();
            }
            assertThat(deaf.status().isReady()).isFalse();
            assertThat(deaf.read(Consistency.LINEARIZABLE))
                    .isCompletedExceptionally()
                    .failsWithin(PATIENT)
                    .withThrowableThat()
                    .withMessageContaining("copies the state");
            assertThat(deaf.read(Consistency.STALE)).isCompleted();
            cluster.frames = frame -> true;
            assertSameState(deaf, nodes.getFirst());
        }
    }

    /** Both writes arrive before the member learns that it needs a snapshot. */
    @Test
    void lateMemberRejectsOnlyTheWriteThatItsClientRepeats() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica first = cluster.start(0);
            cluster.start(1);
            writeUntilTruncated(cluster, first);
            cluster.deaf.add(cluster.member(2).id());
            Replica late = cluster.start(2);
            await(() -> late.status().detail().isEmpty() && late.obstacle() != null);
            CompletableFuture<Reply> waiting = late.write(putOf("waiting"));

            assertSentBack(late, "repeated");
            assertThat(waiting).isNotDone();

            CompletableFuture<Boolean> released = new CompletableFuture<>();
            cluster.frames = frame -> released.join();
            cluster.deaf.clear();
            try {
                await(() -> late.status().detail().contains("copies the state"));
                assertSentBack(late, "repeated");
                assertThat(waiting).isNotDone();
            } finally {
                released.complete(true);
            }

            assertThat(waiting.join()).isInstanceOf(Reply.PutReply.class);
            assertSameState(late, first);
            assertThat(get(first, "repeated")).isEqualTo("(none)");
            await(() -> late.obstacle() == null);
            assertThat(late.writeUnlessObstructed(putOf("repeated")).join()).isInstanceOf(Reply.PutReply.class);
        }
    }

    @Test
    void memberThatIsCutOffSendsBackOnlyWhatItsClientRepeats() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            Replica member = cluster.startAll().getLast();
            await(() -> member.status().isReady());
            cluster.deaf.add(member.status().member());
            await(() -> !hasLeader(member) && member.obstacle() != null);

            CompletableFuture<Reply> waiting = member.write(putOf("waiting"));
            assertSentBack(member, "repeated");
            assertThat(member.readUnlessObstructed(Principal.NODE))
                    .failsWithin(PATIENT.dividedBy(2))
                    .withThrowableThat()
                    .withMessageContaining("cannot make progress");
            assertThat(member.read(Consistency.STALE)).isCompleted();
            cluster.deaf.clear();

            assertThat(waiting.join()).isInstanceOf(Reply.PutReply.class);
            assertThat(get(member, "repeated")).isEqualTo("(none)");
        }
    }

    private static void assertSentBack(Replica node, String key) {
        assertThat(node.writeUnlessObstructed(putOf(key)))
                .failsWithin(PATIENT.dividedBy(2))
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        RequestException.class,
                        rejection -> assertThat(rejection.kind()).isEqualTo(RequestException.Kind.NOT_SERVING));
    }

    private static Operation putOf(String key) {
        return Operation.Put.of(key.getBytes(UTF_8), VALUE);
    }

    private static boolean hasLeader(Replica node) {
        return !node.status().leader().equals(Ballot.ZERO);
    }

    @Test
    void repairsDamagedEntryBeforeApplyingIt() {
        stopWithoutCheckpoint();
        List<DamagedLog> logs = new ArrayList<>();
        try (LocalReplicas cluster = damaged(logs)) {
            long applied = logs.getLast().recovered().chosenUpTo();
            assertThat(applied).isGreaterThan(60);
            logs.getLast().damage(50L);
            List<Replica> nodes = cluster.startAll();
            assertThat(get(nodes.getLast(), "key-199")).isEqualTo("value-199");
            assertSameState(nodes.getLast(), nodes.getFirst());
            assertThat(logs.getLast().isRepaired()).isTrue();
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void repairsDamagedEntriesBeforeAndAfterCheckpoint() {
        long checkpoint;
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, keepingTheLog())) {
            Replica last = cluster.startAll().getLast();
            for (int i = 0; i < 100; i++) {
                put(last, "key-" + i, "old");
            }
            checkpoint = last.status().appliedIndex();
        }
        stopWithoutCheckpoint();
        List<DamagedLog> logs = new ArrayList<>();
        try (LocalReplicas cluster = damaged(logs)) {
            DamagedLog log = logs.getLast();
            long chosen = log.recovered().chosenUpTo();
            assertThat(chosen).isGreaterThan(checkpoint);
            log.damage(50L, chosen);
            Replica damaged = cluster.start(2);
            await(log::isFound);
            Replica other = cluster.start(0);
            cluster.start(1);
            assertSameState(damaged, other);
            await(log::isRepaired);
            assertThat(cluster.failures).isEmpty();
        }
    }

    private LocalReplicas damaged(List<DamagedLog> logs) {
        return new LocalReplicas(directory, 3, keepingTheLog(), storage -> {
            logs.add(new DamagedLog(storage));
            return logs.getLast();
        });
    }

    /** Writes 200 keys. The last member stops without a checkpoint, so its next start must replay its log. */
    private void stopWithoutCheckpoint() {
        List<FailingStorage> disks = new ArrayList<>();
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, keepingTheLog(), storage -> {
            disks.add(new FailingStorage(storage));
            return disks.getLast();
        })) {
            List<Replica> nodes = cluster.startAll();
            for (int i = 0; i < 200; i++) {
                put(nodes.get(i % 3), "key-" + i, "value-" + i);
            }
            nodes.getLast().read(Consistency.LINEARIZABLE).join();
            disks.getLast().fail();
            var _ = nodes.getLast().write(Operation.Put.of("last".getBytes(UTF_8), VALUE));
            while (nodes.getLast().status().state() != NodeStatus.State.FAILED) {
                Await.nextCheck();
            }
        }
    }

    @Test
    void backupContainsAcknowledgedWritesAndNoLaterOnes() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 3, options())) {
            List<Replica> nodes = cluster.startAll();
            for (int i = 0; i < 500; i++) {
                put(nodes.get(i % 3), "key-" + i, "value");
            }
            CompletableFuture<SnapshotHandle> third;
            try (SnapshotHandle backup = nodes.getLast().snapshot().join();
                    SnapshotHandle second = nodes.getLast().snapshot().join()) {
                for (int i = 0; i < 500; i++) {
                    put(nodes.getFirst(), "key-" + i, "later");
                }
                SnapshotReader reader = new SnapshotReader(new SnapshotSink() {});
                while (!reader.isComplete()) {
                    Frame frame = backup.read(reader.position());
                    reader.accept(frame.bytes());
                }
                assertThat(reader.header().revision()).isEqualTo(501);
                assertThat(reader.entries()).isEqualTo(500);
                third = nodes.getLast().snapshot();
                put(nodes.getLast(), "key-0", "last");
                assertThat(third).as("waits for a place").isNotDone();
                assertThat(second.header().capture())
                        .isNotEqualTo(backup.header().capture());
            }
            third.join().close();
        }
    }

    /** Overwrites some keys until all running nodes have truncated the first slots of their logs. */
    private static void writeUntilTruncated(LocalReplicas cluster, Replica by) {
        long first = by.status().appliedIndex() + 1;
        for (int i = 0;
                cluster.storage(0).log().firstSlot() <= first
                        || cluster.storage(1).log().firstSlot() <= first;
                i++) {
            by.write(Operation.Put.of(Load.key(i % 400), VALUE)).join();
        }
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Await.nextCheck();
        }
    }

    private static void assertSameState(Replica node, Replica as) {
        while (!node.status().isReady()) {
            Await.nextCheck();
        }
        ReadView one = node.read(Consistency.LINEARIZABLE).join();
        ReadView other = as.read(Consistency.LINEARIZABLE).join();
        assertThat(one.revision()).isEqualTo(other.revision());
        assertThat(one.hash(one.revision())).isEqualTo(other.hash(other.revision()));
    }

    private static void put(Replica node, String key, String value) {
        assertThat(node.write(Operation.Put.of(key.getBytes(UTF_8), value.getBytes(UTF_8)))
                        .join())
                .isInstanceOf(Reply.PutReply.class);
    }

    private static String get(Replica node, String key) {
        var found = node.read(Consistency.LINEARIZABLE).join().get(key.getBytes(UTF_8));
        return found == null ? "(none)" : new String(found.value(), UTF_8);
    }

    private static ReplicaOptions options() {
        return options(1 << 15, new ReplicaOptions.Tail(10, 1 << 10));
    }

    /** Returns options that keep all slots, so that a damaged entry is repaired from a log and not by a snapshot. */
    private static ReplicaOptions keepingTheLog() {
        return options(1 << 20, new ReplicaOptions.Tail(100_000, 1 << 30));
    }

    private static ReplicaOptions options(int checkpointBytes, ReplicaOptions.Tail tail) {
        ReplicaOptions defaults = ReplicaOptions.defaults();
        return new ReplicaOptions(
                defaults.tuning(),
                Duration.ofMillis(10),
                defaults.limits(),
                PATIENT,
                checkpointBytes,
                PATIENT,
                tail,
                1 << 16);
    }
}
