package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    @Test
    void onlyTheNewestLargeValueStaysInMemory() {
        List<WeakReference<byte[]>> values = new ArrayList<>();
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            for (int i = 0; i < 3; i++) {
                values.add(putLarge(storage, i));
                storage.checkpoint(0).join();
            }
            System.gc();
            assertThat(values.subList(0, 2)).allMatch(value -> value.refersTo(null));
            assertThat(storage.state().meta("large")).hasSize(1 << 20).startsWith(2);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCheckpointWritesAValueThatIsReplacedMeanwhile() {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Byte> content = new CompletableFuture<>();
        BinaryWriter first = new BinaryWriter();
        first.putLater(1, bytes -> {
            begun.complete(true);
            bytes.put(content.join());
        });
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            storage.state().putMeta("first", first.toLazyBytes());
            putLarge(storage, 1);
            CompletableFuture<?> written = storage.checkpoint(0);
            begun.join();
            putLarge(storage, 2);
            content.complete((byte) 7);
            written.join();
        }
        try (NodeStorage storage = open()) {
            assertThat(storage.state().meta("large")).hasSize(1 << 20).startsWith(1);
        }
    }

    private static WeakReference<byte[]> putLarge(NodeStorage storage, int first) {
        byte[] value = new byte[1 << 20];
        value[0] = (byte) first;
        storage.state().putMeta("large", value);
        return new WeakReference<>(value);
    }
}
