package dev.paxoskv.node.data.storage.mvstore;

import static dev.paxoskv.node.data.storage.mvstore.ObservedStore.fill;
import static dev.paxoskv.node.data.storage.mvstore.ObservedStore.value;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.ObservedStore.Write;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.SFChunk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One test for each assumption that the package {@code chunk} makes about the file format of MVStore. */
class MvStoreFormatTest {
    private static final int BLOCK = 4096;
    private static final int FOOTER = 128;
    private static final int PADDING = 32;

    @TempDir
    Path directory;

    private ObservedStore mv;
    private Write written;

    @BeforeEach
    void writeTwoMaps() throws IOException {
        mv = new ObservedStore(directory, Disk.Access.CREATE);
        fill(mv.map("a"), 0, 50, 1);
        fill(mv.map("b"), 0, 50, 2);
        written = mv.commit();
    }

    @AfterEach
    void close() {
        mv.close();
    }

    @Test
    void theFirstWriteHasTwoCopiesOfTheStoreHeader() {
        Write first = mv.writes.getFirst();
        assertThat(first.chunk()).isNull();
        assertThat(first.position()).isZero();
        assertThat(first.bytes().limit()).isEqualTo(2 * BLOCK);
        assertThat(first.bytes().slice(0, BLOCK)).isEqualTo(first.bytes().slice(BLOCK, BLOCK));
    }

    @Test
    void theStoreHeaderHasItsCreationTimeAndEndsWithAChecksum() {
        ByteBuffer header = mv.writes.getFirst().bytes();
        String[] parts = firstLine(header).split(",fletcher:", 2);
        assertThat(DataUtils.parseMap(parts[0])).containsKey("created");
        assertThat(parts[1])
                .isEqualTo(Integer.toHexString(
                        DataUtils.getFletcher32(parts[0].getBytes(ISO_8859_1), 0, parts[0].length())));
    }

    @Test
    void aChunkIsOneWriteOfWholeBlocks() {
        SFChunk chunk = requireNonNull(written.chunk());
        assertThat(mv.chunkWrites()).hasSize(1);
        assertThat(written.position()).isEqualTo(chunk.block * BLOCK);
        assertThat(written.bytes().limit()).isEqualTo(chunk.len * BLOCK);
    }

    @Test
    void aChunkBeginsWithAShortLineThatHasItsVersionAndLength() {
        SFChunk chunk = requireNonNull(written.chunk());
        assertThat(text(written.bytes(), 0, 1024)).startsWith("chunk:").contains("\n");
        SFChunk parsed = mv.file.createChunk(firstLine(written.bytes()));
        assertThat(parsed.id).isEqualTo(chunk.id);
        assertThat(parsed.version).isEqualTo(chunk.version);
        assertThat(parsed.len).isEqualTo(chunk.len);
    }

    @Test
    void theTableOfAChunkHasItsPagesInOrderAndWithoutGaps() {
        ByteBuffer chunk = written.bytes();
        Map<String, String> header = DataUtils.parseMap(firstLine(chunk));
        int table = DataUtils.parseHexInt(header.get("toc"));
        int next = text(chunk, 0, 1024).indexOf('\n') + 1;
        Set<Integer> maps = new HashSet<>();
        for (int page = 0; page < DataUtils.parseHexInt(header.get("pages")); page++) {
            long entry = chunk.getLong(table + page * Long.BYTES);
            assertThat(DataUtils.getPageOffset(entry)).as("page %d", page).isEqualTo(next);
            maps.add(DataUtils.getPageMapId(entry));
            next += chunk.getInt(next); // a page begins with its length
        }
        assertThat(next).isEqualTo(table);
        assertThat(maps).contains(mv.map("a").getId(), mv.map("b").getId());
    }

    @Test
    void theFooterOfAChunkEndsWithPadding() {
        assertThat(text(written.bytes(), written.bytes().limit() - FOOTER, FOOTER))
                .startsWith("chunk:")
                .endsWith(" ".repeat(PADDING - 1) + "\n");
    }

    @Test
    void bytesOfFourBitsInThePaddingAreIgnored() throws IOException {
        mv.close();
        ByteBuffer digits = ByteBuffer.allocate(PADDING - 1);
        for (int i = 0; i < digits.limit(); i++) {
            digits.put(i, (byte) (i % 16));
        }
        try (FileChannel file = FileChannel.open(directory.resolve(StoreFile.NAME), StandardOpenOption.WRITE)) {
            file.write(digits, written.position() + written.bytes().limit() - PADDING);
        }
        mv = new ObservedStore(directory, Disk.Access.READ);
        assertThat(mv.map("b").get(49L)).isEqualTo(value(2));
    }

    @Test
    void thePreviousChunkIsTheLastOneWhileAChunkIsWritten() {
        fill(mv.map("a"), 0, 1, 3);
        assertThat(mv.commit().lastVersion()).isEqualTo(requireNonNull(written.chunk()).version);
    }

    @Test
    void chunksAreNeverMoved() {
        for (int round = 0; round < 20; round++) {
            fill(mv.map("a"), round, 50, round);
            mv.commit();
            mv.file.rewriteOnly(mv.file.chunks());
            mv.store.compact(101, 1 << 20);
        }
        assertThat(mv.writes).allMatch(write -> write.chunk() != null || write.position() == 0);
        assertThat(mv.chunkWrites()).extracting(Write::chunk).doesNotHaveDuplicates();
    }

    private static String firstLine(ByteBuffer bytes) {
        return text(bytes, 0, BLOCK).split("\n", 2)[0].trim();
    }

    private static String text(ByteBuffer bytes, int from, int length) {
        return ISO_8859_1.decode(bytes.slice(from, length)).toString();
    }
}
