package dev.paxoskv.node.data.storage.mvstore;

import com.sun.management.OperatingSystemMXBean;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.store.PinnedView;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Measures the state machine on its storage, without consensus. Prints the CPU time of the whole process for each operation,
 * and the bytes that checkpoints write. This is not a test.
 *
 * <p>Arguments: a directory on the disk to measure, the number of keys, and the overwrites in each of four rounds. Then
 * the bytes of a value, and the cache in MiB (optional).
 */
final class StateStoreBenchmark {
    private static final PrintStream OUT = System.out;
    private static final int GROUP = 64;
    private static final int KEPT_REVISIONS = 20_000;

    /** Less for large values, so that each round reads about a gigabyte. */
    private static final int MOST_GETS = 100_000;

    private static final int MOST_RANGES = 5_000;
    private static final int RANGE_KEYS = 100;
    private static final int READERS = 2;
    private static final byte[] TO_THE_END = {0};

    private final int keys;
    private final byte[] value;
    private final Random random = new Random(1);
    private final NodeStorage storage;
    private final StateMachine machine;
    private long sequence;
    private long slot;
    private long written;

    private StateStoreBenchmark(Path directory, StorageOptions options, int keys, int valueBytes) {
        this.keys = keys;
        value = new byte[valueBytes];
        random.nextBytes(value);
        StorageListener listener = new StorageListener() {
            @Override
            public void checkpointed(long bytes, long nanos) {
                written += bytes;
            }
        };
        storage = new MvStoreEngine().open(directory, options.withListener(listener));
        machine = new StateMachine(storage.state(), Limits.DEFAULT);
        apply(new Operation.OpenSession(1, 1));
    }

    /** Runs all measurements. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createTempDirectory(Path.of(arguments[0]), "state-store-benchmark");
        int keys = Integer.parseInt(arguments[1]);
        StorageOptions options = arguments.length > 4
                ? new StorageOptions(16 << 20, Integer.parseInt(arguments[4]), StorageListener.NONE)
                : StorageOptions.defaults();
        new StateStoreBenchmark(directory, options, keys, Integer.parseInt(arguments[3]))
                .run(Integer.parseInt(arguments[2]));
        long begun = System.nanoTime();
        long cpu = cpuNanos();
        try (NodeStorage reopened = new MvStoreEngine().open(directory, options)) {
            StateMachine again = new StateMachine(reopened.state(), Limits.DEFAULT);
            OUT.printf(
                    "start with %d keys: %d ms, %d ms of CPU%n",
                    again.view().size(), (System.nanoTime() - begun) / 1_000_000, (cpuNanos() - cpu) / 1_000_000);
        }
    }

    private void run(int overwrites) {
        for (int key = 0; key < keys; key++) {
            apply(Put.of(key(key), value));
        }
        checkpoint();
        for (int round = 1; round <= 4; round++) {
            overwrite(overwrites);
        }
        for (int round = 1; round <= 3; round++) {
            read(machine.view());
        }
        overwriteBeside("two readers", overwrites, this::readUntil);
        overwriteBeside("a snapshot", overwrites, this::snapshotUntil);
        long cpu = cpuNanos();
        apply(new DeleteRange(key(0), key(keys / 2), false));
        OUT.printf("delete of %d keys by one command: %d ms of CPU%n", keys / 2, (cpuNanos() - cpu) / 1_000_000);
        checkpoint();
        storage.close();
    }

    private void overwrite(int overwrites) {
        long cpu = cpuNanos();
        long before = written;
        for (int i = 0; i < overwrites; i++) {
            apply(Put.of(key(random.nextInt(keys)), value));
            long revision = machine.view().revision();
            if (i % (100 * GROUP) == 0 && revision > KEPT_REVISIONS) {
                apply(new Operation.Compact(revision - KEPT_REVISIONS));
            }
        }
        checkpoint();
        OUT.printf(
                "put: %.2f us of CPU, %d bytes written%n",
                (cpuNanos() - cpu) / 1e3 / overwrites, (written - before) / overwrites);
    }

    private void read(ReadView view) {
        int gets = Math.clamp((1L << 30) / value.length, 1, MOST_GETS);
        int ranges = Math.clamp((1L << 30) / value.length / RANGE_KEYS, 1, MOST_RANGES);
        long cpu = cpuNanos();
        for (int i = 0; i < gets; i++) {
            view.get(key(random.nextInt(keys)));
        }
        long between = cpuNanos();
        for (int i = 0; i < ranges; i++) {
            view.range(Range.of(key(random.nextInt(keys)), TO_THE_END).withLimit(RANGE_KEYS));
        }
        OUT.printf(
                "get: %.2f us; range of 100 keys with a limit: %.1f us%n",
                (between - cpu) / 1e3 / gets, (cpuNanos() - between) / 1e3 / ranges);
    }

    /** Overwrites keys while other threads read, and prints how long each write took. */
    private void overwriteBeside(String what, int overwrites, Consumer<BooleanSupplier> reads) {
        AtomicBoolean done = new AtomicBoolean();
        long begun = System.nanoTime();
        long alone = overwriteNanos(overwrites);
        Thread reader = Thread.ofPlatform().start(() -> reads.accept(done::get));
        long beside = overwriteNanos(overwrites);
        done.set(true);
        join(reader);
        OUT.printf(
                "put beside %s: %.2f us, alone: %.2f us; %d ms in total%n",
                what, beside / 1e3 / overwrites, alone / 1e3 / overwrites, (System.nanoTime() - begun) / 1_000_000);
    }

    private long overwriteNanos(int overwrites) {
        long begun = System.nanoTime();
        for (int i = 0; i < overwrites; i++) {
            apply(Put.of(key(random.nextInt(keys)), value));
        }
        return System.nanoTime() - begun;
    }

    /** Reads random keys on several threads. */
    private void readUntil(BooleanSupplier done) {
        LongAdder gets = new LongAdder();
        List<Thread> readers = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < READERS; i++) {
            Random keysToRead = new Random(i);
            readers.add(Thread.ofPlatform().start(() -> {
                while (!done.getAsBoolean()) {
                    machine.view().get(key(keysToRead.nextInt(keys)));
                    gets.increment();
                }
            }));
        }
        readers.forEach(StateStoreBenchmark::join);
        OUT.printf("%d gets a second meanwhile%n", gets.sum() * 1_000_000_000L / (System.nanoTime() - begun));
    }

    /** Reads all current versions of a pinned view in key order, as a snapshot does, until the writer is done. */
    private void snapshotUntil(BooleanSupplier done) {
        long begun = System.nanoTime();
        long versions = 0;
        try (PinnedView pinned = storage.state().pin()) {
            VersionCursor cursor = pinned.view().range(new byte[0], null);
            while (cursor.next()) {
                versions += cursor.version().value().length == 0 ? 0 : 1;
            }
        }
        OUT.printf("snapshot of %d keys: %d ms%n", versions, (System.nanoTime() - begun) / 1_000_000);
        if (!done.getAsBoolean()) {
            OUT.println("the writer needed longer than the snapshot");
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private void apply(Operation operation) {
        machine.apply(1, sequence, sequence, operation);
        sequence++;
        if (sequence % GROUP == 0) {
            machine.finishSlot(++slot);
            machine.compactStep(2_000);
            if (storage.wantsCheckpoint()) {
                checkpoint();
            }
        }
    }

    private void checkpoint() {
        machine.finishSlot(++slot);
        machine.saveMeta();
        storage.checkpoint(slot).join();
    }

    private static byte[] key(int key) {
        return String.format("key-%012d", key).getBytes(StandardCharsets.US_ASCII);
    }

    private static long cpuNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }
}
