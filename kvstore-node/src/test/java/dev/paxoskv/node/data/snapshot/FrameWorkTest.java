package dev.paxoskv.node.data.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how many blocks a frame reads in a store without a cache, and that closing a snapshot waits for no read. */
@Tag("ci")
class FrameWorkTest {
    private static final long SESSION = 1;

    private long nanos;
    private final CountingFile file = new CountingFile();
    private final VersionStore store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, () -> nanos);
    private final StateMachine machine = new StateMachine(store, Limits.DEFAULT);
    private long slot;

    private static final class CountingFile extends HeapStateFile {
        private final Set<byte[]> blocks = Collections.newSetFromMap(new IdentityHashMap<>());
        private int reads;
        private Runnable beforeRead = () -> {};

        @Override
        public byte @Nullable [] get(long block) {
            beforeRead.run();
            reads++;
            byte[] content = super.get(block);
            if (content != null) {
                blocks.add(content);
            }
            return content;
        }
    }

    /** The cost of a frame. */
    private record Work(int reads) {}

    private void apply(Operation operation) {
        machine.apply(SESSION, slot, slot, operation);
        slot++;
    }

    private static byte[] key(int number) {
        return Integer.toString(1_000_000 + number).getBytes(UTF_8);
    }

    private void put(int number) {
        apply(Operation.Put.of(key(number), new byte[20]));
    }

    private void putInRandomOrder(int keys) {
        apply(new Operation.OpenSession(1, 1));
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, keys).boxed().toList());
        Collections.shuffle(numbers, new Random(1));
        numbers.forEach(this::put);
    }

    private CapturedState capture() {
        machine.finishSlot(slot);
        return machine.capture();
    }

    private static CapturedFrames framesOf(CapturedState state) {
        return new CapturedFrames(
                state, SnapshotHeader.of(state, Sample.GENESIS, new TreeMap<>(), Limits.DEFAULT, 1, 1));
    }

    /** Copies the state through a snapshot, and checks the copy. */
    private List<Work> transfer() {
        MemoryStateStore copy = new MemoryStateStore();
        StateFiller filler = StateFiller.sameCluster(copy.sink(), Limits.DEFAULT);
        SnapshotReader reader = new SnapshotReader(filler);
        List<Work> frames = new ArrayList<>();
        try (CapturedFrames source = framesOf(capture())) {
            while (!reader.isComplete()) {
                FramePosition position = reader.position();
                file.reads = 0;
                reader.accept(source.read(position).bytes());
                frames.add(new Work(file.reads));
            }
        }
        filler.complete();
        assertThat(copy.versionCount() - copy.size()).isEqualTo(machine.view().historySize());
        assertThat(new StateMachine(copy, Limits.DEFAULT).stateHash()).isEqualTo(machine.stateHash());
        return frames;
    }

    @Test
    void changesReadEachBlockOnce() {
        putInRandomOrder(20_000);

        List<Work> frames = transfer();

        assertThat(frames.stream().mapToLong(Work::reads).sum()).isEqualTo(file.size());
    }

    @Test
    void changesReadNoBlockAgainBeforeAGap() {
        putInRandomOrder(0);
        for (int i = 0; i < 400; i++) {
            apply(Operation.Put.of(key(i / 2), new byte[6_000]));
        }
        machine.finishSlot(slot);
        apply(new Operation.Compact(machine.view().revision()));
        machine.finishSlot(slot);
        store.save();
        nanos += Duration.ofMinutes(1).toNanos(); // older views expire
        while (machine.compactStep(5_000)) {
            store.save();
        }

        List<Work> frames = transfer();

        assertThat(machine.view().historySize()).isZero();
        assertThat(frames.stream().mapToLong(Work::reads).sum()).isEqualTo(file.size());
    }

    @Test
    @SuppressWarnings("ByteBufferBackingArray") // compares the arrays themselves
    void framesCopyOnlyShortValuesAndNeedNoLargeArray() {
        putInRandomOrder(5_000);
        Random random = new Random(1);
        for (int i = 0; i < 400; i++) {
            byte[] value = new byte[FrameOutput.LEAST_SHARED_BYTES - i % 2];
            random.nextBytes(value);
            apply(Operation.Put.of(key(i), value));
        }
        IntStream.range(0, 256).forEach(this::put); // ends the last block of long values

        List<ByteBuffer> slices = new ArrayList<>();
        try (CapturedFrames source = framesOf(capture())) {
            SnapshotStream stream = new SnapshotStream(source, SnapshotFormat.BY_REVISION);
            for (Rope part = stream.next(); part != null; part = stream.next()) {
                slices.addAll(part.slices());
            }
        }

        assertThat(slices)
                .allMatch(slice -> slice.array().length <= 32 << 10)
                .filteredOn(slice -> file.blocks.contains(slice.array()))
                .hasSize(200)
                .allMatch(slice -> slice.remaining() == FrameOutput.LEAST_SHARED_BYTES);
        put(0);
        transfer();
    }

    @ParameterizedTest
    @ValueSource(ints = {CapturedFrames.MOST_CURSORS, CapturedFrames.MOST_CURSORS + 1})
    void aFewReadersKeepTheirCursors(int readers) {
        putInRandomOrder(0);
        for (int i = 0; i <= 2 * readers; i++) {
            apply(Operation.Put.of(key(i), new byte[Frame.FULL_BYTES]));
        }
        try (CapturedFrames source = framesOf(capture())) {
            List<Frame> frames = new ArrayList<>(List.of(source.read(FramePosition.START)));
            while (!frames.getLast().next().isEnd()) {
                frames.add(source.read(frames.getLast().next()));
            }
            for (int at = 0; at < 2 * readers; at += 2) {
                assertThat(source.read(frames.get(at).next()).bytes())
                        .isEqualTo(frames.get(at + 1).bytes());
            }
            file.reads = 0;

            assertThat(source.read(frames.get(1).next()).bytes())
                    .isEqualTo(frames.get(2).bytes());

            assertThat(file.reads).isEqualTo(readers > CapturedFrames.MOST_CURSORS ? 3 : 1);
        }
    }

    @Test
    void changesUseTheCacheButDoNotFillIt() {
        CountingFile disk = new CountingFile();
        StateMachine cached = new StateMachine(
                new VersionStore(disk, disk.heads(), 16 << 20, BlockSizes.DEFAULT, () -> 0), Limits.DEFAULT);
        cached.apply(SESSION, 0, 0, new Operation.OpenSession(1, 1));
        for (int i = 1; i <= 200; i++) {
            cached.apply(SESSION, i, i, Operation.Put.of(key(i), new byte[6_000]));
        }
        cached.finishSlot(1);
        CapturedState state = cached.capture();
        try (CapturedFrames source = framesOf(state)) {
            byte[] fromDisk = Snapshots.file(source);

            disk.reads = 0;
            VersionCursor watcher = state.view().changes(0, 0);
            while (watcher.next()) {
                assertThat(watcher.valueBytes()).isEqualTo(6_000);
            }
            assertThat(disk.reads).isEqualTo(disk.size());

            disk.reads = 0;
            assertThat(Snapshots.file(source)).isEqualTo(fromDisk);
            assertThat(disk.reads).isZero();
        }
    }

    /** Takes a snapshot at each stage of a compaction that leaves gaps in revisions of several frames. */
    @Test
    void changesLeaveOutWhatIsCompactedAndContinueInTheMiddleOfARevision() {
        int keys = CapturedFrames.MOST_SKIPPED + 1_000;
        putInRandomOrder(keys);
        apply(new Operation.DeleteRange(key(0), key(keys), false));
        for (int number = 0; number < keys; number += 3) {
            put(number);
        }
        machine.finishSlot(slot);
        apply(new Operation.Compact(machine.view().revision()));
        machine.finishSlot(slot);
        long before = machine.view().historySize();
        store.save();
        nanos += Duration.ofMinutes(1).toNanos(); // older views expire

        boolean more = true;
        while (more) {
            assertThat(transfer()).allMatch(frame -> frame.reads() <= 1024);
            for (int step = 0; step < 3 && more; step++) {
                more = machine.compactStep(5_000);
            }
        }

        transfer();
        assertThat(before).isEqualTo(2L * keys);
        assertThat(machine.view().historySize()).isZero();
    }

    /** The applier closes snapshots, and must not wait for a slow disk of their readers. */
    @Test
    void closingWaitsForNoReadAndReleasesTheStateAfterIt() {
        putInRandomOrder(500);
        CapturedState state = capture();
        CapturedFrames source = framesOf(state);
        FramePosition changes = source.read(FramePosition.START).next();
        byte[] expected = source.read(changes).bytes();
        file.beforeRead = () -> {
            assertThat(CompletableFuture.runAsync(source::close)).succeedsWithin(Duration.ofMinutes(1));
            assertThat(state.view().size()).isEqualTo(500);
        };

        assertThat(source.read(changes).bytes()).isEqualTo(expected);

        assertThatThrownBy(state::view).isInstanceOf(IllegalStateException.class);
    }
}
