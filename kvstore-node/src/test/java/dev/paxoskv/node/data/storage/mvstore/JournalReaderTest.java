package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.journal.BatchFrame;
import dev.paxoskv.node.data.storage.mvstore.journal.Journal;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalReader;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that single records can be read while the journal changes. */
class JournalReaderTest {
    private static final long MEMBER = 5;
    private static final int STEPS = 200;
    private static final int PIECE_BYTES = 10_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<JournalRecord> records = new ArrayList<>();
    private final List<Long> positions = new ArrayList<>();
    private final JournalScan scan = new JournalScan(disk, MEMBER, 0, 0, StorageListener.NONE);
    private final Journal journal;

    JournalReaderTest() throws IOException {
        scan.replay((record, position) -> {});
        journal = Journal.open(disk, MEMBER, StorageOptions.MIN_SEGMENT_BYTES, scan);
        for (int step = 1; step <= STEPS; step++) {
            append(step);
        }
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
    }

    private void append(int step) throws IOException {
        List<JournalRecord> batch = new ArrayList<>();
        for (LogRecord change : Workload.batch(step)) {
            batch.add(JournalRecord.of(change, 1));
        }
        long at = journal.append(batch) + BatchFrame.HEADER_BYTES;
        for (JournalRecord record : batch) {
            records.add(record);
            positions.add(at);
            at += record.size();
        }
    }

    private JournalReader reader(int pieceBytes) {
        return new JournalReader(disk, scan.segments(), pieceBytes, journal.end());
    }

    private void assertReads(JournalReader reader, int index) throws IOException {
        assertThat(describe(reader.read(positions.get(index)))).isEqualTo(describe(records.get(index)));
    }

    private static String describe(@Nullable JournalRecord record) {
        return record == null ? "none" : record.slot() + " " + record.checksum() + " " + record.isIntact(1);
    }

    @Test
    void readsRecordsInAnyOrder() throws IOException {
        try (JournalReader reader = reader(PIECE_BYTES)) {
            for (int i = 0; i < records.size(); i++) {
                assertReads(reader, i);
                assertReads(reader, records.size() - 1 - i);
            }
        }
    }

    /** The reader has the rest of the file in memory, from before the append. */
    @Test
    void readsARecordThatWasAppendedLater() throws IOException {
        int next = records.size();
        try (JournalReader reader = reader(StorageOptions.MIN_SEGMENT_BYTES)) {
            assertReads(reader, next - 1);
            append(STEPS + 1);
            assertReads(reader, next);
        }
    }

    @Test
    void findsNothingIfAFileIsReusedBetweenTwoReads() throws IOException {
        String file = scan.segments().first().name();
        byte[] other = new byte[disk.content(file).length];
        Arrays.fill(other, (byte) -1);
        AtomicInteger reads = new AtomicInteger();
        disk.setHook(new SimulatedDisk.Hook() {
            @Override
            public void before(SimulatedDisk.Operation operation, String name) {}

            @Override
            public void beforeRead(String name) {
                if (reads.incrementAndGet() == 2) {
                    disk.overwrite(file, other);
                }
            }
        });
        try (JournalReader reader = reader(1)) {
            assertThat(reader.read(positions.get(1))).isNull();
            assertThat(reads).hasValue(2);
        }
    }

    @Test
    void findsNothingInReusedFiles() throws IOException {
        int last = records.size() - 1;
        journal.dropBelow(positions.get(last));
        try (JournalReader reader = reader(PIECE_BYTES)) {
            assertThat(reader.read(positions.getFirst())).isNull();
            assertReads(reader, last);
        }
    }
}
