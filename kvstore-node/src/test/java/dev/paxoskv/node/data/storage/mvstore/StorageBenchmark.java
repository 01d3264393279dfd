package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Measures the journal and the log with the default options. {@link StateStoreBenchmark} measures the state. This is not a
 * test: it asserts nothing, because results depend on the machine. Argument: a directory on the disk to measure, in which it
 * creates a new directory.
 */
final class StorageBenchmark {
    private static final int VALUE_BYTES = 256;
    private static final int WARM_UP = 2_000;
    private static final int BATCHES = 5_000;
    private static final PrintStream OUT = System.out;

    private final byte[] value = new byte[VALUE_BYTES];
    private long slot;
    private long journaled;

    private StorageBenchmark() {
        new Random(1).nextBytes(value);
    }

    /** Runs all measurements. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createTempDirectory(Path.of(arguments[0]), "storage-benchmark");
        new StorageBenchmark().run(directory);
    }

    private void run(Path directory) throws IOException {
        plainAppends(directory.resolveSibling("storage-benchmark.plain"), 384);
        plainAppends(directory.resolveSibling("storage-benchmark.plain"), 32_256);
        try (NodeStorage storage = open(directory)) {
            storage.form(Workload.GENESIS);
            appends(storage, 1);
            appends(storage, 100);
        }
        long begun = System.nanoTime();
        try (NodeStorage storage = open(directory)) {
            OUT.printf(
                    "open again: %d ms, %d slots%n",
                    (System.nanoTime() - begun) / 1_000_000, storage.log().lastSlot());
        }
    }

    /** Measures the disk itself: writes and syncs the same number of bytes in a preallocated file. */
    private static void plainAppends(Path file, int bytes) throws IOException {
        long[] nanos = new long[BATCHES];
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(bytes);
            for (int pass = 0; pass < 2; pass++) {
                for (int i = 0; i < BATCHES; i++) {
                    long begun = System.nanoTime();
                    channel.write(buffer.clear(), (long) i * bytes);
                    if (pass > 0) {
                        channel.force(false);
                    }
                    nanos[i] = System.nanoTime() - begun;
                }
                channel.force(true);
            }
        }
        Files.delete(file);
        print("plain append and sync of " + bytes + " bytes", nanos);
    }

    private static void print(String what, long[] nanos) {
        Arrays.sort(nanos);
        OUT.printf(
                "%s: p50 %d us, p99 %d us, p99.9 %d us%n",
                what,
                nanos[BATCHES / 2] / 1_000,
                nanos[BATCHES * 99 / 100] / 1_000,
                nanos[BATCHES * 999 / 1000] / 1_000);
    }

    private NodeStorage open(Path directory) {
        StorageListener listener = new StorageListener() {
            @Override
            public void journaled(int records, long bytes, long syncNanos) {
                journaled += bytes;
            }
        };
        return new MvStoreEngine().open(directory, StorageOptions.defaults().withListener(listener));
    }

    private void appends(NodeStorage storage, int entries) {
        long[] nanos = new long[BATCHES];
        for (int i = -WARM_UP; i < BATCHES; i++) {
            List<LogRecord> batch = new ArrayList<>(entries);
            for (int j = 0; j < entries; j++) {
                Entry entry = Entry.Batch.of(List.of(new Command(1, slot, 1, value)));
                batch.add(new LogRecord.Accepted(new AcceptedEntry(++slot, new Ballot(1, new MemberId(7)), entry)));
            }
            long begun = System.nanoTime();
            if (i == 0) {
                journaled = 0;
            }
            storage.append(batch);
            if (i >= 0) {
                nanos[i] = System.nanoTime() - begun;
            }
            if (i % 500 == 0) {
                storage.checkpoint(0).join();
            }
        }
        print("durable batch of " + entries + " entries of " + VALUE_BYTES + " bytes", nanos);
        OUT.printf("    %d bytes of journal each%n", journaled / BATCHES);
    }
}
