package dev.paxoskv.node.data.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Tests that a changed snapshot is rejected with the reason. */
class DamageTest {
    private final byte[] file =
            Snapshots.file(new Sample(new MemoryStateStore(), 1, 10, 30).run(60).capture());

    @Test
    void acceptsUnchangedFile() throws IOException {
        SnapshotFile.read(new ByteArrayInputStream(file), SnapshotSink.NONE);
    }

    @Test
    void rejectsEachPrefix() {
        for (int length = 0; length < file.length; length++) {
            assertRejected(Arrays.copyOf(file, length), "a prefix of " + length + " bytes", "truncated");
        }
    }

    @Test
    void rejectsEachChangedByte() {
        for (int at = 0; at < file.length; at++) {
            byte[] damaged = file.clone();
            damaged[at] ^= (byte) (1 << (at % 8));
            assertRejected(damaged, "byte " + at + " changed", "");
        }
    }

    @Test
    void rejectsAdditionalByte() {
        assertRejected(Arrays.copyOf(file, file.length + 1), "a byte too many", "after the end");
    }

    @Test
    void rejectsAnotherKindOfFile() {
        assertRejected("not a snapshot at all, but some text".getBytes(UTF_8), "some text", "not a snapshot");
    }

    private static void assertRejected(byte[] bytes, String what, String how) {
        assertThatThrownBy(() -> SnapshotFile.read(new ByteArrayInputStream(bytes), SnapshotSink.NONE))
                .as(what)
                .isInstanceOf(SnapshotException.class)
                .satisfies(failure -> assertThat(failure.getMessage()).contains(how));
    }
}
