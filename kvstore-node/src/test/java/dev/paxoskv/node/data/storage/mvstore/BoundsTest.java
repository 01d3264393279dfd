package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that repeated writes to the same keys do not increase the size of the files or the heap. */
@Tag("ci")
class BoundsTest {
    private static final int KEYS = 1_000;
    private static final int VALUE_BYTES = 1_000;
    private static final int WRITES_PER_ROUND = 500;
    private static final int TAIL = 500;
    private static final int ROUNDS = 120;
    private static final int MIB = 1 << 20;
    private static final int UNSAVED_MEGABYTES = 4;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Random random = new Random(1);
    private long written;
    private long now;
    private long slot;

    /**
     * The live data is 1 MiB of keys, and half of that as history. A checkpoint writes about 1 MiB of pages, and the pages of
     * the last five are kept. Chunks that are half dead are compacted. The journal has the log's tail.
     */
    @Test
    void filesDoNotGrowWhenKeysAreOverwritten() throws IOException {
        long early = 0;
        long late = 0;
        long journal = 0;
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int round = 0; round < ROUNDS; round++) {
                overwriteAndCheckpoint(storage);
                if (round >= ROUNDS / 2) {
                    late = Math.max(late, sizeOf(StoreFile.NAME));
                } else {
                    early = Math.max(early, sizeOf(StoreFile.NAME));
                }
                journal = Math.max(journal, journalBytes());
            }
        }
        assertThat(written).as("bytes that checkpoints wrote").isGreaterThan(90L * MIB);
        assertThat(late).isLessThan(16L * MIB).isLessThan(early * 3 / 2);
        assertThat(journal).as("the log's tail at the previous checkpoint").isLessThan(4L * MIB);
    }

    /** Each version is needed for twelve checkpoints. So most chunks are full, and the file as a whole is never sparse. */
    @Test
    void singlePagesDoNotKeepOldChunksInUse() throws IOException {
        long kept = 12;
        try (StoreFile file = StoreFile.open(disk, StoreFile.NAME, Disk.Access.CREATE, 1, SafeFileStore::new)) {
            MVMap<Long, byte[]> versions = file.states().versions(0, () -> {});
            long settled = 0;
            for (long round = 0; round < 2 * ROUNDS; round++) {
                for (long block = round * 100; block < (round + 1) * 100; block++) {
                    versions.put(block, new byte[10_000]);
                    versions.remove(block - kept * 100);
                }
                file.store().commit();
                file.compaction().run(MIB);
                settled = round == 4 * kept ? sizeOf(StoreFile.NAME) : settled;
            }
            assertThat(sizeOf(StoreFile.NAME)).isLessThan(settled * 11 / 10);
        }
    }

    /** After a start with a clock that was ahead, the file has chunks from the future. Their space must be reused too. */
    @Tag("full")
    @Test
    void filesDoNotGrowAfterTheClockWasSetBack() throws IOException, ReflectiveOperationException {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
        }
        try (StoreFile file = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            Field clock = MVStore.class.getDeclaredField("lastTimeAbsolute");
            clock.setAccessible(true);
            clock.setLong(
                    file.store(),
                    System.currentTimeMillis() + Duration.ofDays(1).toMillis());
            file.meta().put("written ahead of time", new byte[0]);
            file.store().commit();
        }
        try (NodeStorage storage = open(disk)) {
            for (int round = 0; round < ROUNDS; round++) {
                overwriteAndCheckpoint(storage);
            }
        }
        assertThat(written).as("bytes that checkpoints wrote").isGreaterThan(90L * MIB);
        assertThat(sizeOf(StoreFile.NAME)).isLessThan(16L * MIB);
    }

    private void overwriteAndCheckpoint(NodeStorage storage) {
        long before = slot;
        overwrite(storage);
        storage.checkpoint(slot).join();
        storage.truncate(Math.max(0, before - TAIL));
    }

    private void overwrite(NodeStorage storage) {
        StateStore state = storage.state();
        for (int i = 0; i < WRITES_PER_ROUND; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            storage.append(List.of(new LogRecord.Accepted(entry(++slot, value))));
            state.put(key(random.nextInt(KEYS)), new Version(slot, 0, slot, 1, 0, value));
        }
        state.publish(Math.max(0, slot - TAIL));
        now += 60_000_000_000L; // all older views expire
        while (state.compact(100)) {
            // removes versions that neither views nor the last checkpoint need
        }
    }

    @Test
    void interruptedInstallationsDoNotAccumulate() throws IOException {
        long first = 0;
        for (int attempt = 0; attempt < 12; attempt++) {
            NodeStorage storage = open(disk);
            for (int checkpoint = 0; checkpoint < 3; checkpoint++) {
                storage.checkpoint(0).join(); // the first checkpoints of a node free the space of the last attempt
            }
            StateInstall install = storage.install();
            for (int key = 0; key < 16 * KEYS; key++) {
                install.state().add(key(key), Workload.version(key + 1, new byte[VALUE_BYTES]));
            }
            storage.close();
            first = attempt == 0 ? sizeOf(StoreFile.NAME) : first;
        }
        assertThat(first).isGreaterThan(4L * MIB);
        assertThat(sizeOf(StoreFile.NAME)).isLessThan(5 * first);
    }

    /** The number of unsaved bytes triggers a checkpoint, so it must include a large value that replaces a small one. */
    @Test
    void countsLargeValueThatReplacesSmallOneAsUnsaved() {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int key = 0; key < KEYS; key++) {
                storage.state().put(key(key), Workload.version(key + 1, new byte[10]));
            }
            storage.checkpoint(1).join();
            long limit = (long) UNSAVED_MEGABYTES * MIB;
            int values = 0;
            for (long bytes = 0; bytes < limit * 5 / 4 && !storage.wantsCheckpoint(); bytes += MIB / 8) {
                storage.state().put(key(++values * 9), Workload.version(KEYS + values, new byte[MIB / 8]));
            }
            assertThat(storage.wantsCheckpoint())
                    .as("after %d values of 128 KiB", values)
                    .isTrue();
            assertThat((long) values * MIB / 8).isGreaterThan(limit / 2);
        }
    }

    /** A process writes several times the size of its heap and does not run out of memory. */
    @Test
    @Tag("full")
    void checkpointsFitASmallHeap(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(runWithSmallHeap(LargeValueWriter.class, directory.toString()))
                .contains("done");
    }

    /** One command deletes large values or many keys. It needs no heap for the values or the deletions. */
    @ParameterizedTest
    @CsvSource({"1500, 100000", "60000, 10"})
    @Tag("full")
    void aRangeDeleteNeedsNoMemoryForTheDataItDeletes(String keys, String valueBytes, @TempDir Path directory)
            throws IOException, InterruptedException {
        assertThat(runWithSmallHeap(RangeDeleter.class, directory.toString(), keys, valueBytes))
                .contains("deleted " + keys, "left 0");
    }

    /** A snapshot that a member installs may be larger than its heap, also if the values are large. */
    @Test
    @Tag("full")
    void installingLargeValuesNeedsNoMemoryForThem(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(runWithSmallHeap(LargeStateInstaller.class, directory.toString(), "300", "1000000"))
                .contains("installed 300");
    }

    /** Each index is within its limit, but the heap has no space for both. */
    @Test
    void anInstallationNeedsNoMemoryForTheOldIndex(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(runWithSmallHeap(LargeIndexInstaller.class, directory.toString()))
                .contains("installed 2");
    }

    static String runWithSmallHeap(Class<?> main, String... arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        ChildJvm.command(List.of("-Xmx48m", "-XX:+ExitOnOutOfMemoryError"), main, arguments))
                .redirectErrorStream(true)
                .start();
        StringBuilder printed = new StringBuilder();
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(line -> printed.append(line).append('\n'));
        }
        assertThat(process.waitFor()).as("%s", printed).isZero();
        return printed.toString();
    }

    private static AcceptedEntry entry(long slot, byte[] value) {
        Entry entry = Entry.Batch.of(List.of(new Command(1, slot, 1, value)));
        return new AcceptedEntry(slot, new Ballot(1, new MemberId(7)), entry);
    }

    private static byte[] key(int key) {
        return ByteBuffer.allocate(4).putInt(key).array();
    }

    private long sizeOf(String name) throws IOException {
        try (Disk.File file = disk.open(name, Disk.Access.READ)) {
            return file.size();
        }
    }

    private long journalBytes() throws IOException {
        long bytes = 0;
        for (String name : disk.list()) {
            bytes += name.startsWith("journal") ? sizeOf(name) : 0;
        }
        return bytes;
    }

    private NodeStorage open(SimulatedDisk on) {
        StorageListener listener = new StorageListener() {
            @Override
            public void checkpointed(long bytes, long nanos) {
                written += bytes;
            }
        };
        AutoCloseable noLock = () -> {};
        return DataDirectory.open(
                on,
                noLock,
                new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, UNSAVED_MEGABYTES, listener, () -> now),
                SafeFileStore::new);
    }
}
