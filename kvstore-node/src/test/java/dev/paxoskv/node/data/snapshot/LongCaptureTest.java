package dev.paxoskv.node.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a snapshot that is read slowly while all keys are overwritten many times. */
@Tag("ci")
class LongCaptureTest {
    private static final int KEYS = 2_000;
    private static final int ROUNDS = 60;

    @TempDir
    private Path directory;

    @Test
    void staysReadableDuringWrites() {
        try (NodeStorage storage = StorageEngines.named("mvstore").open(directory, StorageOptions.defaults())) {
            Sample sample = new Sample(storage.state(), 1, KEYS, 400).fill();
            checkpoint(storage, sample);
            long hash = sample.machine().stateHash();
            MemoryStateStore to = new MemoryStateStore();
            StateFiller filler = StateFiller.sameCluster(to.sink(), Limits.DEFAULT);
            SnapshotReader reader = new SnapshotReader(filler);
            try (FrameSource source = sample.capture()) {
                for (int round = 0; round < ROUNDS; round++) {
                    sample.fill().run(20);
                    checkpoint(storage, sample);
                    if (round % 20 == 0 && !reader.isComplete()) {
                        reader.accept(source.read(reader.position()).bytes());
                    }
                }
                while (!reader.isComplete()) {
                    reader.accept(source.read(reader.position()).bytes());
                }
            }
            filler.complete();
            assertThat(new StateMachine(to, Limits.DEFAULT).stateHash()).isEqualTo(hash);
        }
    }

    private static void checkpoint(NodeStorage storage, Sample sample) {
        while (sample.machine().compactStep(10_000)) {
            // removes history, so that its pages could be reused
        }
        sample.machine().finishSlot(sample.machine().appliedSlot());
        sample.machine().saveMeta();
        storage.checkpoint(sample.machine().appliedSlot()).join();
    }

    @Test
    void frameSizeIsLimitedRegardlessOfStateSize() {
        Sample sample = new Sample(new MemoryStateStore(), 2, 100_000, 100).fill();
        long[] entries = {0};
        int[] largest = {0};
        SnapshotReader reader = new SnapshotReader(new SnapshotSink() {
            @Override
            public void versions(List<BorrowedVersion> versions) {
                entries[0] += versions.size();
            }
        });
        try (FrameSource source = sample.capture()) {
            while (!reader.isComplete()) {
                byte[] frame = source.read(reader.position()).bytes();
                largest[0] = Math.max(largest[0], frame.length);
                reader.accept(frame);
            }
        }
        assertThat(entries[0]).isEqualTo(100_000);
        assertThat(largest[0]).isLessThan(Frame.FULL_BYTES + 1_000);
    }
}
