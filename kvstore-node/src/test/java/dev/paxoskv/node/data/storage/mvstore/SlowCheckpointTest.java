package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests appends and changes of the state during a slow checkpoint. The timeouts only end a test that hangs. */
class SlowCheckpointTest {
    private static final int UNSAVED_MEGABYTES = 1;
    private static final int PIECE_BYTES = 256 << 10;
    private static final int VALUE_BYTES = 100_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final AtomicInteger puts = new AtomicInteger();

    /** The log does not use the memory that a checkpoint limits, however much is appended. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void appendsDoNotWaitForACheckpoint() {
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            CompletableFuture<Void> released = new CompletableFuture<>();
            CompletableFuture<Void> reached = holdWritesOf(StoreFile.NAME, released);
            CompletableFuture<Void> checkpoint = storage.checkpoint(0);
            reached.join();
            for (int slot = 1; slot <= 8; slot++) {
                storage.append(List.of(entry(slot, UNSAVED_MEGABYTES << 20)));
            }
            assertThat(checkpoint).isNotDone();
            assertThat(storage.log().read(8, 1, 8)).hasSize(1);

            released.complete(null);
            checkpoint.join();
        }
    }

    /** A checkpoint creates the next journal file in advance. An append that needs one earlier creates its own. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void appendDoesNotWaitForNewJournalFile() {
        int segments = 5;
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            appendSegments(storage, segments);
            CompletableFuture<Void> released = new CompletableFuture<>();
            CompletableFuture<Void> reached = holdWritesOf(Segment.NEW, released);
            CompletableFuture<Void> checkpoint = storage.checkpoint(0);
            reached.join();
            appendSegments(storage, segments);
            assertThat(checkpoint).isNotDone();

            released.complete(null);
            checkpoint.join();
        }
        try (NodeStorage again = open()) {
            assertThat(again.log().lastSlot()).isEqualTo(segments);
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void eachPieceOfACheckpointLetsTheStateChangeMore() {
        Semaphore syncs = new Semaphore(0);
        try (NodeStorage storage = open()) {
            put(storage, 10);
            disk.setHook((operation, file) -> {
                if (operation == SimulatedDisk.Operation.FORCE && file.equals(StoreFile.NAME)) {
                    syncs.acquireUninterruptibly();
                }
            });
            CompletableFuture<Void> checkpoint = storage.checkpoint(0);
            Thread applier = Thread.ofPlatform().daemon().start(() -> put(storage, 12));
            try {
                // half of the limit, and a quarter of each piece that was written
                assertThat(waitingAfter(applier, 15)).isEqualTo(15);
                syncs.release(2);
                assertThat(waitingAfter(applier, 17)).isEqualTo(17);
                assertThat(checkpoint).isNotDone();
            } finally {
                syncs.release(1_000);
            }
            assertThat(waitingAfter(applier, 22)).isEqualTo(22);
        }
    }

    @Test
    void powerLossWhileTheFileShrinksInStepsKeepsTheState() {
        List<SimulatedDisk> images = new ArrayList<>();
        Random random = new Random(1);
        try (NodeStorage storage = open()) {
            put(storage, 1);
            storage.checkpoint(0).join();
            try (StateInstall abandoned = storage.install()) {
                abandoned.state().expectRevisionOrder(0);
                for (int key = 1; key <= 64; key++) {
                    abandoned.state().add(new byte[] {(byte) key}, Workload.version(key, new byte[VALUE_BYTES]));
                }
            }
            List<Long> free = new ArrayList<>();
            disk.setHook((operation, file) -> {
                if (operation == SimulatedDisk.Operation.FORCE) {
                    free.add(disk.freeBytes());
                } else if (operation == SimulatedDisk.Operation.TRUNCATE) {
                    images.add(disk.afterPowerLoss(random));
                }
            });
            for (int i = 0; i < 60; i++) {
                storage.checkpoint(0).join();
            }
            assertThat(IntStream.range(1, free.size())
                            .mapToLong(i -> free.get(i) - free.get(i - 1))
                            .max())
                    .as("the most that is freed between two syncs")
                    .hasValue(4L * PIECE_BYTES);
        }
        for (SimulatedDisk image : images) {
            try (NodeStorage storage = open(image)) {
                assertThat(storage.state().get(new byte[] {1})).isNotNull();
            }
        }
    }

    private void put(NodeStorage storage, int count) {
        for (int i = 0; i < count; i++) {
            int next = puts.get() + 1;
            storage.state().put(new byte[] {(byte) next}, Workload.version(next, new byte[VALUE_BYTES]));
            puts.set(next);
        }
    }

    /** Returns the number of puts, once the thread has made at least this many and does not run. */
    private int waitingAfter(Thread applier, int least) {
        while (puts.get() < least || applier.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        return puts.get();
    }

    private static void appendSegments(NodeStorage storage, int segments) {
        for (int slot = 1; slot <= segments; slot++) {
            storage.append(List.of(entry(slot, StorageOptions.MIN_SEGMENT_BYTES / 2)));
        }
    }

    /**
     * Blocks threads that write to this file until {@code released} completes. The result completes at the first such write.
     */
    private CompletableFuture<Void> holdWritesOf(String name, CompletableFuture<Void> released) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        disk.setHook((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE && file.equals(name)) {
                reached.complete(null);
                released.join();
            }
        });
        return reached;
    }

    private static LogRecord entry(long slot, int bytes) {
        Entry entry = Entry.Batch.of(List.of(new Command(1, slot, 1, new byte[bytes])));
        return new LogRecord.Accepted(new AcceptedEntry(slot, new Ballot(1, new MemberId(7)), entry));
    }

    private NodeStorage open() {
        return open(disk);
    }

    private static NodeStorage open(SimulatedDisk disk) {
        AutoCloseable noLock = () -> {};
        StorageOptions options =
                new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, UNSAVED_MEGABYTES, StorageListener.NONE);
        return DataDirectory.open(disk, noLock, options, SimulatedVolume.inPiecesOf(PIECE_BYTES));
    }
}
