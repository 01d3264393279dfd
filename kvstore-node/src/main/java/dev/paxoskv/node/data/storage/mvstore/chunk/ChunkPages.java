package dev.paxoskv.node.data.storage.mvstore.chunk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;

/**
 * Assigns the bytes of a chunk to maps, using the table of pages at the chunk's end (MVStore 2.5). The pages are in the
 * order of the table, without gaps.
 */
final class ChunkPages {
    private static final int MAX_HEADER_BYTES = 1024;
    private static final int PIECE_BYTES = 1 << 20;

    private final Content chunk;
    private final int[] maps;
    private final int[] starts;
    private final int end;

    /** The content of a chunk, in memory or in the file. */
    interface Content {
        /** The size of the chunk. */
        int length();

        /** Returns a buffer with these bytes of the chunk. */
        ByteBuffer read(int from, int length);

        /** A chunk that fills a buffer. */
        static Content of(ByteBuffer chunk) {
            return new Content() {
                @Override
                public int length() {
                    return chunk.limit();
                }

                @Override
                public ByteBuffer read(int from, int length) {
                    return chunk.slice(from, length);
                }
            };
        }
    }

    private ChunkPages(Content chunk, int[] maps, int[] starts, int end) {
        this.chunk = chunk;
        this.maps = maps;
        this.starts = starts;
        this.end = end;
    }

    /**
     * Reads the table of a chunk.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    static ChunkPages of(Content chunk) {
        try {
            Map<String, String> header = DataUtils.parseMap(header(chunk));
            int table = DataUtils.parseHexInt(header.getOrDefault("toc", "0"));
            int count = DataUtils.parseHexInt(header.getOrDefault("pages", "0"));
            if (table <= 0 || count < 0 || count > (chunk.length() - table) / Long.BYTES) {
                throw new IllegalArgumentException("the chunk has no table of its pages");
            }
            ByteBuffer pages = chunk.read(table, count * Long.BYTES);
            int[] maps = new int[count];
            int[] starts = new int[count];
            for (int i = 0; i < count; i++) {
                long page = pages.getLong(i * Long.BYTES);
                maps[i] = DataUtils.getPageMapId(page);
                starts[i] = DataUtils.getPageOffset(page);
                if (starts[i] <= (i == 0 ? 0 : starts[i - 1]) || starts[i] >= table) {
                    throw new IllegalArgumentException("page " + i + " of the chunk is not after the previous one");
                }
            }
            return new ChunkPages(chunk, maps, starts, table);
        } catch (MVStoreException damaged) {
            throw new IllegalArgumentException("cannot read the header of the chunk", damaged);
        }
    }

    private static String header(Content chunk) {
        byte[] start = new byte[Math.min(MAX_HEADER_BYTES, chunk.length())];
        chunk.read(0, start.length).get(start);
        String text = new String(start, StandardCharsets.ISO_8859_1);
        int lineEnd = text.indexOf('\n');
        return (lineEnd < 0 ? text : text.substring(0, lineEnd)).trim();
    }

    /**
     * Returns the checksum of the chunk without some pages.
     *
     * @param included whether the pages of a map are included
     * @param tail the number of bytes at the end to omit
     */
    int checksum(IntPredicate included, int tail) {
        CRC32C crc = new CRC32C();
        int from = 0;
        for (int i = 0; i < maps.length; i++) {
            if (!included.test(maps[i])) {
                update(crc, from, starts[i]);
                from = i + 1 < starts.length ? starts[i + 1] : end;
            }
        }
        update(crc, from, chunk.length() - tail);
        return (int) crc.getValue();
    }

    private void update(CRC32C crc, int from, int to) {
        for (int at = from; at < to; at += PIECE_BYTES) {
            crc.update(chunk.read(at, Math.min(PIECE_BYTES, to - at)));
        }
    }
}
