package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.data.storage.mvstore.journal.BatchFrame;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.fuzzing.FuzzTarget;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Fuzz targets for the journal: damaged files, and invalid records with valid checksums. */
public final class JournalTargets {
    private static final int BATCHES = 8;
    private static final long MEMBER = 5;
    private static final int SPACE_FOR_CHANGES = 1 << 16;

    private JournalTargets() {}

    /** Returns all targets. */
    public static List<FuzzTarget> all() {
        List<byte[]> batches =
                IntStream.range(0, BATCHES).mapToObj(JournalTargets::records).toList();
        return List.of(
                new FuzzTarget("journal records", batches, Set.of(StorageException.class), input -> {
                    ByteBuffer batch = ByteBuffer.allocate(BatchFrame.HEADER_BYTES + input.length);
                    batch.position(BatchFrame.HEADER_BYTES).put(input);
                    seal(batch, input);
                    scan(batch.array());
                }),
                new FuzzTarget(
                        "journal file",
                        batches.stream().map(JournalTargets::sealed).toList(),
                        Set.of(StorageException.class),
                        JournalTargets::scan));
    }

    private static byte[] records(int step) {
        List<LogRecord> changes = Workload.batch(step);
        ByteBuffer out = ByteBuffer.allocate(1 << 20);
        changes.stream()
                .map(change -> JournalRecord.of(change, 1))
                .forEach(record -> out.put(record.header()).put(record.value()));
        byte[] records = new byte[out.flip().remaining()];
        out.get(records);
        return records;
    }

    private static byte[] sealed(byte[] records) {
        ByteBuffer batch = ByteBuffer.allocate(BatchFrame.HEADER_BYTES + records.length);
        batch.position(BatchFrame.HEADER_BYTES).put(records);
        seal(batch, records);
        return batch.array();
    }

    /** Counts the records up to the first invalid one. */
    private static int countOf(byte[] records) {
        ByteBuffer in = ByteBuffer.wrap(records);
        int count = 0;
        try {
            for (; in.hasRemaining(); count++) {
                JournalRecord.read(in);
            }
        } catch (RuntimeException invalid) {
            count++;
        }
        return count;
    }

    private static void scan(byte[] content) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Segment segment = new Segment(0, Segment.HEADER_BYTES + SPACE_FOR_CHANGES + content.length, 0, 0);
        try (Disk.File file = disk.open(segment.name(), Disk.Access.CREATE)) {
            file.write(segment.header(MEMBER), 0);
            file.write(ByteBuffer.wrap(content), Segment.HEADER_BYTES);
            file.write(ByteBuffer.allocate(SPACE_FOR_CHANGES), Segment.HEADER_BYTES + content.length);
        }
        new JournalScan(disk, MEMBER, 0, 0, StorageListener.NONE).replay((record, position) -> {
            if (record.isIntact(1) && record.kind() == JournalRecord.ACCEPTED) {
                record.entry();
            }
        });
    }

    private static void seal(ByteBuffer batch, byte[] records) {
        batch.flip()
                .put(BatchFrame.header(List.of(records), countOf(records), Segment.HEADER_BYTES, 0, 0))
                .rewind();
    }
}
