package dev.paxoskv.node.data.storage.mvstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a start converts a directory of format 1, also after a kill or a power loss. */
@Tag("ci")
class ConversionTest {
    private static final int KEYS = 4_000;

    /** The keys are so long that the conversion makes several checkpoints. */
    private static final String LONG = "long".repeat(200);

    /** With a limit of 1 MiB for unsaved changes. */
    private static final StorageOptions OPTIONS =
            new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE);

    private final SimulatedDisk disk = new SimulatedDisk();

    @BeforeEach
    void write() throws IOException {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            storage.checkpoint(0).join();
        }
        disk.delete(NewestChunk.FILE);
        try (StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            for (int number = 1; number <= KEYS; number++) {
                maps.states().live(0).put(key(number), new Version(number, 0, number, 1, 0, value(number)));
            }
            byte[] format =
                    ByteBuffer.allocate(Long.BYTES).putLong(NodeMeta.TWO_MAPS).array();
            maps.meta().put("node/format", format);
            maps.store().commit();
            maps.store().sync();
        }
    }

    private static byte[] key(int number) {
        return (LONG + number).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        return ("value-" + number + ".").getBytes(UTF_8);
    }

    @Test
    void anInterruptionAtAnyWriteLosesNothing() {
        Random random = new Random(1);
        List<String> images = new ArrayList<>();
        disk.setHook((operation, file) -> {
            String moment = operation + " " + file;
            images.add(moment + " killed: " + content(disk.afterKill()));
            images.add(moment + " power loss: " + content(disk.afterPowerLoss(random)));
        });
        open(disk).close();
        disk.setHook((operation, file) -> {});

        assertThat(images).hasSizeGreaterThan(30).allMatch(image -> image.endsWith(": complete"));
        assertThat(content(disk)).isEqualTo("complete");
    }

    /** Opens a directory twice, and describes what is wrong. */
    private static String content(SimulatedDisk image) {
        for (int start = 1; start <= 2; start++) {
            try (NodeStorage storage = open(image)) {
                if (storage.stateDamage().isPresent() || storage.state().size() != KEYS) {
                    return "start " + start + ": " + storage.stateDamage() + ", "
                            + storage.state().size() + " keys";
                }
                for (int number = 1; number <= KEYS; number += 97) {
                    Version found = storage.state().get(key(number));
                    if (found == null || !new String(found.value(), UTF_8).equals(new String(value(number), UTF_8))) {
                        return "start " + start + ": key " + number + " is wrong";
                    }
                }
            }
        }
        return "complete";
    }

    private static NodeStorage open(SimulatedDisk on) {
        return DataDirectory.open(on, () -> {}, OPTIONS, SafeFileStore::new);
    }
}
