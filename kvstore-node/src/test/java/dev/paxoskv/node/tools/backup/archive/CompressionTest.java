package dev.paxoskv.node.tools.backup.archive;

import static dev.paxoskv.node.tools.backup.archive.ArchivedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.paxos.model.ClusterId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.apache.commons.io.input.BrokenInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
    private static final int MEMBER = GzipOutput.MEMBER_BYTES;
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path work;

    private final ArchivedCluster cluster = ArchivedCluster.withId(1);
    private final MemoryArchiveStore store = new MemoryArchiveStore();
    private final ArchiveFiles files = new ArchiveFiles(store, new ClusterId(1));

    /** The members with an odd number cannot be compressed. */
    private static byte[] mixed(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        for (int from = 0; from < size; from += 2 * MEMBER) {
            Arrays.fill(bytes, from, Math.min(size, from + MEMBER), (byte) (from / MEMBER));
        }
        return bytes;
    }

    private static byte[] compressed(byte[] plain) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream out = new GzipOutput(stored)) {
            out.write(plain[0]);
            out.write(plain, 1, plain.length - 1);
        }
        return stored.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, MEMBER - 1, MEMBER, MEMBER + 1, 21 * MEMBER + 7})
    void keepsTheBytesAndTheirOrder(int size) throws IOException {
        byte[] plain = mixed(size);

        byte[] stored = compressed(plain);

        assertThat(Arrays.mismatch(Unpacked.of(new ByteArrayInputStream(stored)).readAllBytes(), plain))
                .isEqualTo(-1);
        assertThat(stored).hasSizeLessThan(size / 2 + 100);
    }

    @Test
    void tellsATruncatedFileFromABrokenConnection() throws IOException {
        byte[] start = Arrays.copyOf(compressed(mixed(2 * MEMBER)), MEMBER / 2);
        InputStream broken = new SequenceInputStream(
                new ByteArrayInputStream(start), new BrokenInputStream(() -> new EOFException("the peer has left")));

        assertThatThrownBy(() -> Unpacked.of(new ByteArrayInputStream(start)).readAllBytes())
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("truncated");
        assertThatThrownBy(() -> Unpacked.of(broken).readAllBytes()).isInstanceOf(IOException.class);
    }

    @Test
    void anArchiveMayHaveCompressedAndPlainFiles() throws IOException {
        String value = "text ".repeat(2_000);
        cluster.write(put("first", value));
        for (boolean compresses : new boolean[] {false, true, false}) {
            cluster.pass(Duration.ofHours(2));
            long before = Catalog.of(files).bytes();
            Archiving archiving =
                    new Archiving(cluster, store, new Archiver.Options(DAY, Duration.ofHours(1), false, compresses));
            archiving.step();
            archiving.write(put("next", value));

            assertThat(Catalog.of(files).bytes() - before < value.length()).isEqualTo(compresses);
        }

        assertThat(Archiving.open(store).verify(work).problems()).isEmpty();
    }

    /** The header of gzip has a few bytes without a meaning for the content. */
    @Test
    void noDamageOfACompressedSegmentChangesWhatIsRead() throws IOException {
        Archiving archiving = new Archiving(cluster, store);
        archiving.step();
        archiving.write(put("k", "v".repeat(1_000)));
        Part.Segment part = Catalog.of(files).segments().getFirst();
        String name = files.path(part.name());
        byte[] intact = store.read(name).readAllBytes();
        byte[] plain = Gzip.unpack(intact);

        for (int i = 0; i < intact.length; i++) {
            store.put(name, Arrays.copyOf(intact, i));
            assertThatThrownBy(() -> files.read(part)).isInstanceOf(DamagedFileException.class);
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            store.put(name, changed);
            try {
                assertThat(files.read(part).encode()).isEqualTo(plain);
            } catch (DamagedFileException found) {
                assertThat(found).hasMessageContaining(name);
            }
        }
    }

    @Test
    void aMergeIsLimitedByTheUncompressedSize() throws IOException {
        Archiving archiving = new Archiving(cluster, store, new Archiver.Options(DAY, DAY));
        archiving.step();
        String zeros = "0".repeat(500_000);
        for (int i = 0; i < 60; i++) {
            archiving.write(put("k", zeros));
        }
        for (int round = 0; round < 10; round++) {
            cluster.pass(Duration.ofMinutes(2));
            archiving.step();
        }

        assertThat(Catalog.of(files).segments())
                .hasSizeLessThan(30)
                .allSatisfy(part -> assertThat(files.read(part).size()).isLessThanOrEqualTo(8 << 20));
        assertThat(Archiving.open(store).verify(work).problems()).isEmpty();
    }
}
