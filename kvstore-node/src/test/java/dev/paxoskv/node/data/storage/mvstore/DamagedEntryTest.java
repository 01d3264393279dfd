package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the storage never returns a corrupted log entry, reports it, and accepts a new copy. */
class DamagedEntryTest {
    private static final int SLOTS = 2_000;
    private static final int CHOSEN = 1_500;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Long> reported = new ArrayList<>();
    private final List<String> damagedFiles = new ArrayList<>();

    @BeforeEach
    void write() {
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            for (long slot = 1; slot <= SLOTS; slot++) {
                storage.append(List.of(new LogRecord.Accepted(entry(slot, 1))));
            }
            storage.append(List.of(new LogRecord.ChosenUpTo(CHOSEN)));
            storage.checkpoint(0).join();
            storage.append(List.of(new LogRecord.Promised(new Ballot(5, new MemberId(7)))));
            storage.checkpoint(0).join();
            storage.checkpoint(0).join();
        }
    }

    @Test
    void reportsAndRepairsChosenEntryDamagedWhileOpen() {
        try (NodeStorage storage = open()) {
            damage(700);

            assertThat(slots(storage, 690)).hasSize(10).last().isEqualTo(699L);
            assertThat(slots(storage, 700)).isEmpty();
            assertThat(slots(storage, 701)).first().isEqualTo(701L);
            assertThat(storage.log().damaged()).hasValue(700);
            assertThat(reported).containsExactly(700L);

            storage.append(List.of(new LogRecord.Learned(entry(700, 3))));
            assertThat(storage.log().damaged()).isEmpty();
            assertThat(slots(storage, 690)).hasSize(SLOTS - 689);
            assertThat(storage.log().read(700, 1, 700)).containsExactly(entry(700, 3));
            assertThat(storage.recovered().chosenUpTo()).isEqualTo(CHOSEN);
            storage.checkpoint(0).join();
        }
        assertThat(reported).containsExactly(700L);
    }

    @Test
    void aScrubFindsDamage() {
        try (NodeStorage storage = open()) {
            damage(700);
            damage(1_600);
            storage.scrub(read -> {});
            assertThat(reported).containsExactly(700L, 1_600L);
            assertThat(storage.log().damaged()).hasValue(700);
        }
    }

    /** The entries are in the store file of an older version of PaxosKV. */
    @Test
    void reportsDamagedAcceptedEntryAsFaultyAfterStart() throws IOException {
        LogInMap.restore(disk, Set.of(1_600L, 1_603L));
        try (NodeStorage storage = open()) {
            Recovered recovered = storage.recovered();
            assertThat(recovered.faulty()).containsExactly(1_600L, 1_603L);
            assertThat(recovered.accepted()).hasSize(SLOTS - CHOSEN - 2);
            assertThat(recovered.promised().round()).isEqualTo(5);
            assertThat(recovered.chosenUpToAtLeast(1_601).chosenUpTo()).isEqualTo(1_599);
            assertThat(storage.log().damaged()).hasValue(1_600);
            assertThat(storage.log().isDamaged(1_602)).isFalse();
            assertThat(storage.log().isDamaged(1_603)).isTrue();

            storage.append(List.of(new LogRecord.Learned(entry(1_600, 4)), new LogRecord.Accepted(entry(1_603, 4))));
        }
        try (NodeStorage storage = open()) {
            assertThat(storage.recovered().faulty()).isEmpty();
            assertThat(storage.log().read(1_600, 1, 1_600)).containsExactly(entry(1_600, 4));
        }
    }

    @Test
    void truncationRemovesDamagedEntry() throws IOException {
        LogInMap.restore(disk, Set.of(20L));
        try (NodeStorage storage = open()) {
            assertThat(storage.recovered().faulty()).isEmpty();
            assertThat(slots(storage, 1)).last().isEqualTo(19L);
            storage.checkpoint(30).join();
            storage.truncate(30);
            assertThat(storage.log().damaged()).isEmpty();
            assertThat(slots(storage, 31)).hasSize(SLOTS - 30);
        }
    }

    /** A node needs no entries that its state has, so it starts without the file. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startsWithDamagedJournalFileIfItsEntriesAreApplied(boolean isUnreadable) {
        apply();
        if (isUnreadable) {
            find(700, disk::makeUnreadable);
        } else {
            damage(700);
        }
        for (int start = 1; start <= 2; start++) {
            try (NodeStorage storage = open()) {
                assertThat(damagedFiles).hasSize(start).last().asString().contains("journal-");
                long first = storage.log().firstSlot();
                assertThat(first).isBetween(701L, 800L);
                assertThat(slots(storage, first)).hasSize(SLOTS - (int) first + 1);
                assertThat(storage.log().damaged()).isEmpty();
                assertThat(storage.recovered().chosenUpTo()).isEqualTo(CHOSEN);
                assertThat(storage.recovered().accepted()).hasSize(SLOTS - CHOSEN);
            }
        }
    }

    /** The file has votes that only this member knows. */
    @Test
    void rejectsDamagedJournalFileWithVotes() {
        apply();
        damage(1_600);
        assertThatThrownBy(this::open)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("journal-")
                .hasMessageContaining("synced batches cannot be read");
    }

    /** Makes checkpoints of a state that has all chosen entries. */
    private void apply() {
        try (NodeStorage storage = open()) {
            storage.checkpoint(CHOSEN).join();
            storage.checkpoint(CHOSEN).join();
        }
    }

    /** Damages a slot's value in the journal. */
    private void damage(long slot) {
        find(slot, disk::damage);
    }

    /** Passes on the file and the position of a slot's value in the journal. */
    private void find(long slot, ObjLongConsumer<String> found) {
        String value = new String(payload(slot), StandardCharsets.US_ASCII);
        for (String name : disk.list().stream().filter(Segment::isName).toList()) {
            int at = new String(disk.content(name), StandardCharsets.ISO_8859_1).indexOf(value);
            if (at >= 0) {
                found.accept(name, at + 2);
                return;
            }
        }
        throw new AssertionError("slot " + slot + " is not in the journal");
    }

    private static List<Long> slots(NodeStorage storage, long from) {
        return storage.log().read(from, 100 << 20, SLOTS).stream()
                .map(AcceptedEntry::slot)
                .toList();
    }

    private static AcceptedEntry entry(long slot, long round) {
        return new AcceptedEntry(
                slot,
                new Ballot(round, new MemberId(7)),
                Entry.Batch.of(List.of(new Command(1, slot, 1, payload(slot)))));
    }

    private static byte[] payload(long slot) {
        return ("value of slot " + slot + " ").repeat(60).getBytes(StandardCharsets.US_ASCII);
    }

    private NodeStorage open() {
        StorageListener listener = new StorageListener() {
            @Override
            public void damaged(long slot) {
                reported.add(slot);
            }

            @Override
            public void fileDamaged(String file, long position, boolean log) {
                damagedFiles.add(file);
            }
        };
        AutoCloseable noLock = () -> {};
        return DataDirectory.open(
                disk, noLock, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, listener), SafeFileStore::new);
    }
}
