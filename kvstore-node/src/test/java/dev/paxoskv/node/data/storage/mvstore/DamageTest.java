package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.journal.BatchFrame;
import dev.paxoskv.node.data.storage.mvstore.journal.JournalRecord;
import dev.paxoskv.node.data.storage.mvstore.journal.Segment;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the storage reports corrupted data, and never ignores or serves it. */
@Tag("ci")
class DamageTest {
    private static final int STEPS = 60;
    private static final int TRIALS = 150;

    /** Less than the size of any page. */
    private static final int DISTANCE_OF_DAMAGE = 50;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> fallbacks = new ArrayList<>();

    /** Writes all steps and three checkpoints, the last one after half of the steps. */
    private long write() {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int step = 1; step <= STEPS; step++) {
                storage.append(Workload.batch(step));
                if (step % 10 == 0 && step <= STEPS / 2) {
                    for (long slot = Workload.applied(storage.state()) + 1;
                            slot <= storage.log().lastSlot();
                            slot++) {
                        Workload.apply(slot, storage.state());
                    }
                    storage.checkpoint(storage.log().lastSlot()).join();
                }
            }
            return Workload.applied(storage.state());
        }
    }

    @Test
    void reportsJournalDamageWithFileOffsetAndSlot() {
        write();
        String file = newestSegment();
        long batch = offsetOfSecondBatch(file);
        disk.damage(file, batch + BatchFrame.HEADER_BYTES + JournalRecord.HEADER_BYTES + 3);

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(file)
                .hasMessageContaining("at byte " + batch)
                .hasMessageContaining("log index seems to be")
                .hasMessageContainingAll("remove this member from its cluster", "snapshot restore");
    }

    @Test
    void detectsJournalDamageInRequiredData() {
        write();
        Random random = new Random(5);
        int rejected = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            SimulatedDisk damaged = disk.copy();
            List<String> files = damaged.list().stream().filter(Segment::isName).toList();
            String file = files.get(random.nextInt(files.size()));
            damaged.damage(file, random.nextInt(damaged.content(file).length));
            rejected += rejectsOrHoldsAllData(damaged, STEPS - 1);
        }
        assertThat(rejected).isGreaterThan(TRIALS / 4);
    }

    @Test
    void fallsBackFromDamagedCheckpointAndReportsIt() {
        write();
        disk.damage(StoreFile.NAME, offsetOfNewestChunk(disk) + 700);

        try (NodeStorage storage = open(disk)) {
            assertThat(Oracle.violations(storage, STEPS, Workload.firstSlot(STEPS / 2 - 10 + 1) - 1))
                    .isEmpty();
        }
        assertThat(fallbacks).hasSize(1).first().asString().contains(StoreFile.NAME, "incomplete: [version");
    }

    /** The last checkpoint before a start needs the positions of votes that were replaced afterwards. */
    @Test
    void fallsBackAfterVotesWereReplaced() {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int step = 1; step <= STEPS; step++) {
                storage.append(Workload.batch(step));
            }
            storage.checkpoint(0).join();
            for (int step = 1; step <= STEPS; step++) {
                storage.append(Workload.votesAgain(step));
            }
        }
        try (NodeStorage storage = open(disk)) {
            storage.checkpoint(0).join();
        }
        disk.damage(StoreFile.NAME, offsetOfNewestChunk(disk) + 700);

        try (NodeStorage storage = open(disk)) {
            assertThat(Oracle.violations(storage, STEPS, 0)).isEmpty();
        }
        assertThat(fallbacks).hasSize(1);
    }

    @Test
    void detectsOrToleratesStoreFileDamage() {
        long applied = write();
        Random random = new Random(6);
        for (int trial = 0; trial < TRIALS; trial++) {
            SimulatedDisk damaged = disk.copy();
            damaged.damage(StoreFile.NAME, random.nextInt(damaged.content(StoreFile.NAME).length));
            rejectsOrHoldsAllData(damaged, STEPS);
        }
        assertThat(applied).isPositive();
    }

    @Test
    void rejectsStoreFileWithoutCompleteVersion() {
        write();
        byte[] content = disk.content(StoreFile.NAME);
        for (int at = 2 * SimulatedDisk.BLOCK_BYTES; at < content.length; at += DISTANCE_OF_DAMAGE) {
            disk.damage(StoreFile.NAME, at);
        }

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(StoreFile.NAME)
                .hasMessageContaining("the file has no complete version");
    }

    @Test
    void reportsMissingJournalFile() throws IOException {
        write();
        List<String> segments = disk.list().stream().filter(Segment::isName).toList();
        disk.delete(segments.get(segments.size() - 2));

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("the checkpoint needs the journal from position");
    }

    @Test
    void reportsMissingStoreFile() throws IOException {
        write();
        disk.delete(StoreFile.NAME);

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(StoreFile.NAME)
                .hasMessageContaining("missing");
    }

    /** Returns 1 if opening or reading fails with a damage error, and 0 if the directory opens with all its data. */
    private int rejectsOrHoldsAllData(SimulatedDisk damaged, int minSteps) {
        try (NodeStorage storage = open(damaged)) {
            int steps = Oracle.stepsIn(storage);
            assertThat(steps).isGreaterThanOrEqualTo(minSteps);
            assertThat(Oracle.violations(storage, steps, 0)).isEmpty();
            return 0;
        } catch (StorageException rejection) {
            assertThat(rejection).hasMessageContaining("damaged");
            return 1;
        } catch (DamagedStateException found) {
            return 1; // a start reads no values
        }
    }

    private NodeStorage open(SimulatedDisk on) {
        StorageListener listener = new StorageListener() {
            @Override
            public void fellBack(String what) {
                fallbacks.add(what);
            }
        };
        AutoCloseable noLock = () -> {};
        return DataDirectory.open(
                on, noLock, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, listener), SafeFileStore::new);
    }

    private String newestSegment() {
        return disk.list().stream().filter(Segment::isName).reduce((a, b) -> b).orElseThrow();
    }

    private long offsetOfSecondBatch(String segment) {
        ByteBuffer content = ByteBuffer.wrap(disk.content(segment)).position(Segment.HEADER_BYTES);
        return Segment.HEADER_BYTES
                + BatchFrame.occupied(BatchFrame.read(content.slice()).length());
    }

    /** The offset of the newest checkpoint in the store file. */
    static long offsetOfNewestChunk(SimulatedDisk disk) {
        byte[] content = disk.content(StoreFile.NAME);
        long offset = -1;
        long newest = -1;
        for (int at = 0; at < content.length; at += SimulatedDisk.BLOCK_BYTES) {
            String start = new String(content, at, 200, StandardCharsets.ISO_8859_1);
            if (start.startsWith("chunk:")) {
                long version = Long.parseLong(start.replaceFirst("(?s).*version:([0-9a-f]+).*", "$1"), 16);
                if (version > newest) {
                    newest = version;
                    offset = at;
                }
            }
        }
        return offset;
    }
}
