package dev.paxoskv.node.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.storage.NodeStorage;
import dev.paxoskv.node.storage.StorageEngines;
import dev.paxoskv.node.storage.StorageListener;
import dev.paxoskv.node.storage.StorageOptions;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class MetaMapTest {
    @TempDir
    Path directory;

    private NodeStorage open() {
        return StorageEngines.named("mvstore")
                .open(directory, new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCheckpointEncodesALazyEntryWhileTheApplierContinues() {
        CompletableFuture<Byte> content = new CompletableFuture<>();
        BinaryWriter entry = new BinaryWriter();
        entry.putLater(1, bytes -> bytes.put(content.join()));
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            storage.state().putMeta("lazy", entry.toLazyBytes());
            CompletableFuture<?> written = storage.checkpoint(0);
            content.complete((byte) 7);
            written.join();
        }
        try (NodeStorage storage = open()) {
            assertThat(storage.state().meta("lazy")).containsExactly(7);
        }
    }
}
