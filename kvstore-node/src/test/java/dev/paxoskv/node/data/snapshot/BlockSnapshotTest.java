package dev.paxoskv.node.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.ReceivedBlock;
import dev.paxoskv.node.data.storage.versions.StateWriter;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests format 3, in which stored blocks reach another store as they are. */
class BlockSnapshotTest {
    /** A block starts with its checksum, the number of its versions, and its first change. */
    private static final int COUNT = 4;

    private static final int TABLE = 16;

    private final HeapStateFile stored = new HeapStateFile();
    private final VersionStore store = open(stored);

    /** The clock runs so fast that no old view delays the compaction. */
    private static VersionStore open(HeapStateFile file) {
        AtomicLong nanos = new AtomicLong();
        return VersionStore.onHeap(file, Long.MAX_VALUE, () -> nanos.addAndGet(TimeUnit.HOURS.toNanos(1)));
    }

    private static HeapStateFile restore(byte[] snapshot) throws IOException {
        HeapStateFile file = new HeapStateFile();
        StateWriter writer = new StateWriter(file, file.heads(), BlockSizes.DEFAULT, new HeapStateFile());
        StateFiller filler = StateFiller.sameCluster(writer, Limits.DEFAULT);
        SnapshotFile.read(new ByteArrayInputStream(snapshot), filler);
        filler.complete();
        writer.finish(_ -> {});
        return file;
    }

    private static List<List<BorrowedVersion>> groups(FrameSource source, FramePosition start) {
        List<List<BorrowedVersion>> groups = new ArrayList<>();
        SnapshotReader reader = new SnapshotReader(new SnapshotSink() {
            @Override
            public void versions(List<BorrowedVersion> versions) {
                groups.add(versions);
            }
        });
        reader.accept(source.read(start).bytes());
        while (!reader.isComplete()) {
            reader.accept(source.read(reader.position()).bytes());
        }
        return groups;
    }

    private static List<List<Object>> content(List<List<BorrowedVersion>> groups) {
        return groups.stream()
                .flatMap(List::stream)
                .map(each -> List.<Object>of(ByteBuffer.wrap(each.key()), each.copy()))
                .toList();
    }

    /** Leaves dead versions in the blocks, because it stops before one is rewritten. */
    private void trim(Sample sample, int versions) {
        for (long before = store.versionCount(); store.versionCount() > before - versions; ) {
            assertThat(sample.machine().compactStep(10)).isTrue();
        }
    }

    @Test
    void storeWithoutCompactionKeepsItsBlocks() throws IOException {
        HeapStateFile restored =
                restore(Snapshots.file(new Sample(store, 1, 5_000, 300).fill().capture()));

        assertThat(stored.size()).isGreaterThan(50);
        for (Long block = stored.next(0); block != null; block = stored.next(block + 1)) {
            assertThat(restored.get(block)).isEqualTo(stored.get(block));
        }
    }

    /** Compaction leaves dead versions and gaps, so blocks and single versions alternate, and the numbers shift. */
    @ParameterizedTest
    @CsvSource({"1, 3000, 60", "2, 3000, 600", "3, 500, 20000", "4, 6000, 1"})
    void copyOfACopyHasTheSameState(long seed, int keys, int valueBytes) throws IOException {
        Sample sample = new Sample(store, seed, keys, valueBytes).fill().run(keys / 4);
        trim(sample, 20);
        for (int step = 0; step < seed * seed * 5; step++) {
            sample.machine().compactStep(200);
        }
        VersionStore copy = store;
        StateMachine machine = sample.machine();
        for (int generation = 0; generation < 3; generation++) {
            long versions = copy.versionCount();
            copy = open(restore(Snapshots.file(Sample.capture(machine, generation))));
            copy.checkInvariants();
            assertThat(copy.versionCount()).isEqualTo(versions);

            machine = new StateMachine(copy, Limits.DEFAULT);
            long compacted = machine.view().compactRevision();
            assertThat(copy.changesSince(compacted)).isEqualTo(store.changesSince(compacted));
            while (machine.compactStep(100)) {
                copy.checkInvariants();
            }
            assertThat(machine.stateHash()).isEqualTo(sample.machine().stateHash());
        }
    }

    /** The first position of release 0.5 names no format. */
    @Test
    void olderReaderGetsTheSameVersionsWithoutBlocks() {
        Sample sample = new Sample(store, 5, 4_000, 300).fill().run(300);
        trim(sample, 20);
        try (FrameSource source = sample.fill().capture()) {
            var newer = groups(source, FramePosition.START);
            var older = groups(source, new FramePosition(0, Section.HEADER, new byte[0], 0));

            assertThat(newer).anyMatch(ReceivedBlock.class::isInstance);
            assertThat(newer.subList(0, newer.size() / 2)).anyMatch(group -> !(group instanceof ReceivedBlock));
            assertThat(older).noneMatch(ReceivedBlock.class::isInstance);
            assertThat(content(newer)).isEqualTo(content(older));
        }
    }

    @Test
    void laterWritesChangeNoFrame() {
        Sample sample = new Sample(store, 6, 1_000, 50).fill();
        try (FrameSource source = sample.capture()) {
            byte[] before = Snapshots.file(source);
            store.save();
            sample.fill();
            assertThat(Snapshots.file(source)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({
        COUNT + ", 0, invalid table",
        COUNT + ", 1000000, invalid table",
        TABLE + ", 1, invalid table",
        TABLE + 4 + ", 0, invalid table",
        TABLE + 8 + ", 0, invalid table",
        TABLE + 12 + ", 2000000000, invalid table"
    })
    void rejectsInvalidBlockInAFrameWithTheRightChecksum(int at, int number, String message) {
        try (FrameSource source = new Sample(store, 7, 1_000, 50).fill().capture()) {
            byte[] block = firstBlock();
            assertThat(read(source, SnapshotFormat.BLOCKS, block)).isPositive();
            ByteBuffer.wrap(block).putInt(at, number);
            assertThatThrownBy(() -> read(source, SnapshotFormat.BLOCKS, block))
                    .isInstanceOf(SnapshotException.class)
                    .hasMessageContaining(message);
        }
    }

    @Test
    void rejectsTruncatedRepeatedAndUnexpectedBlocks() {
        try (FrameSource source = new Sample(store, 8, 1_000, 50).fill().capture()) {
            byte[] block = firstBlock();
            ByteBuffer table = ByteBuffer.wrap(block);
            byte[] cut = Arrays.copyOf(block, table.getInt(TABLE + 8 * table.getInt(COUNT) - 4) + 1);

            assertThatThrownBy(() -> read(source, SnapshotFormat.BLOCKS, cut))
                    .hasMessageContaining("a truncated version");
            assertThatThrownBy(() -> read(source, SnapshotFormat.BLOCKS, block, block))
                    .hasMessageContaining("out of order");
            assertThatThrownBy(() -> read(source, SnapshotFormat.BY_REVISION, block))
                    .hasMessageContaining("damaged");
        }
    }

    private byte[] firstBlock() {
        return Objects.requireNonNull(stored.get(1)).clone();
    }

    /** Reads a frame with these blocks after the header, and returns the number of versions. */
    private static long read(FrameSource source, SnapshotFormat format, byte[]... blocks) {
        SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
        reader.accept(source.read(FramePosition.startFor(format)).bytes());
        FramePosition position = reader.position();
        FrameOutput out = new FrameOutput()
                .putBytes(position.thenNextSection(format).encoded())
                .putInt(blocks.length);
        Arrays.stream(blocks).forEach(out::putBlock);
        reader.accept(out.wrap(source.header().capture(), position).toArray());
        return reader.entries();
    }
}
