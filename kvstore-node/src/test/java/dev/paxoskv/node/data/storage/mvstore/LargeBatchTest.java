package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.journal.BatchFrame;
import dev.paxoskv.node.data.storage.mvstore.journal.Journal;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests batches that the journal writes in several pieces. */
class LargeBatchTest {
    private static final long MEMBER = 5;
    private static final int FILLS_A_PIECE = (256 << 10) - BatchFrame.HEADER_BYTES - JournalRecord.HEADER_BYTES;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<byte[]> found = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {-JournalRecord.HEADER_BYTES, -1, 0, 1, 1 << 20})
    void aPieceCanEndAnywhereInABatch(int beyondPiece) throws IOException {
        JournalRecord large = record(FILLS_A_PIECE + beyondPiece);
        JournalRecord empty = record(0);
        try (Journal journal = open()) {
            journal.append(List.of(large, empty));
            journal.append(List.of(empty, large));
        }

        open().close();

        assertThat(found).containsExactly(large.value(), empty.value(), empty.value(), large.value());
    }

    private Journal open() throws IOException {
        JournalScan scan = new JournalScan(disk, MEMBER, 0, 0, StorageListener.NONE);
        scan.replay((record, _) -> found.add(record.value()));
        return Journal.open(disk, MEMBER, 1 << 20, scan);
    }

    private static JournalRecord record(int bytes) {
        byte[] value = new byte[bytes];
        new Random(bytes).nextBytes(value);
        return new JournalRecord(JournalRecord.ACCEPTED, 0, 1, 1, MEMBER, value);
    }
}
