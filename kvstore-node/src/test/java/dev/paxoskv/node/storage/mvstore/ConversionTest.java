package dev.paxoskv.node.storage.mvstore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.storage.NodeStorage;
import dev.paxoskv.node.storage.StorageListener;
import dev.paxoskv.node.storage.StorageOptions;
import dev.paxoskv.node.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a start converts the data of an older version of PaxosKV, also after a kill or a power loss. */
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
    void write() {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int number = 1; number <= KEYS; number++) {
                storage.state().put(key(number), new Version(number, 0, number, 1, 0, value(number)));
            }
            storage.state().publish(0);
            storage.checkpoint(0).join();
        }
    }

    private static byte[] key(int number) {
        return (LONG + number).getBytes(UTF_8);
    }

    private static byte[] value(int number) {
        return ("value-" + number + ".").getBytes(UTF_8);
    }

    /** Format 2 had no record of the newest chunk, format 3 no heads of blocks. */
    private void convertBack(long format) throws IOException {
        if (format == 2) {
            disk.delete(NewestChunk.FILE);
        }
        try (StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            maps.states().removeHeads(0);
            // from a conversion that was interrupted before the previous version changed the data again
            maps.states().heads(0, () -> {}).put(KEYS + 7L, new byte[100]);
            maps.meta()
                    .put(
                            "node/format",
                            ByteBuffer.allocate(Long.BYTES).putLong(format).array());
            maps.store().commit();
            maps.store().sync();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void anInterruptionAtAnyWriteLosesNothing(long format) throws IOException {
        convertBack(format);
        Random random = new Random(format);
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

    @Test
    void findsDamageAndStillStarts() throws IOException {
        convertBack(3);
        String content = new String(disk.content(StoreFile.NAME), ISO_8859_1);
        for (int at = content.indexOf("value-50."); at >= 0; at = content.indexOf("value-50.", at + 1)) {
            disk.damage(StoreFile.NAME, at);
        }
        for (int start = 1; start <= 2; start++) {
            try (NodeStorage storage = open(disk)) {
                assertThat(storage.stateDamage()).isPresent();
                assertThat(storage.genesis()).contains(Workload.GENESIS);
            }
        }
    }

    /** The only member of a cluster has no other copy. */
    @Test
    void aTemporaryReadErrorLosesNothing() throws IOException {
        convertBack(3);
        String content = new String(disk.content(StoreFile.NAME), ISO_8859_1);
        List<Integer> copies = new ArrayList<>();
        for (int at = content.indexOf("value-50."); at >= 0; at = content.indexOf("value-50.", at + 1)) {
            copies.add(at);
        }
        copies.forEach(at -> disk.damage(StoreFile.NAME, at));
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.stateDamage()).isPresent();
        }
        copies.forEach(at -> disk.damage(StoreFile.NAME, at)); // flips the bits back
        assertThat(content(disk)).isEqualTo("complete");
    }

    private static NodeStorage open(SimulatedDisk on) {
        return DataDirectory.open(on, () -> {}, OPTIONS, SafeFileStore::new);
    }
}
