package dev.paxoskv.node.data.storage.mvstore.chunk;

import dev.paxoskv.node.data.storage.LongChecksums;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.h2.mvstore.MVStoreException;

/**
 * The checksums over the content of a chunk. MVStore itself verifies only the header and the footer of a chunk. So it
 * would accept a chunk whose middle was lost in a power failure.
 *
 * <p>One checksum covers the whole chunk, the other one everything except the pages of states. If only the second one is
 * correct, the chunk can still be used. The blocks of a state have their own checksums, and another member has a good
 * copy.
 *
 * <p>They are in the footer, before the line feed that ends it. MVStore has padding there, and removes everything up to a
 * blank. So each byte stores four bits.
 */
final class ChunkSeal {
    /** MVStore pads footers to this length (MVStore 2.5). */
    private static final int FOOTER_BYTES = 128;

    private static final int SUM_DIGITS = 8;
    private static final int MAP_DIGITS = 2;

    /** The distance from the checksum of the whole chunk to the end of the chunk. */
    static final int TAIL_BYTES = SUM_DIGITS + 1;

    /** The distance from the number of the first state map, which the other checksum follows. */
    private static final int SEAL_BYTES = MAP_DIGITS + SUM_DIGITS + TAIL_BYTES;

    /** The argument for {@link #put} if no map belongs to a state. */
    static final int NO_STATE_MAPS = (1 << (4 * MAP_DIGITS)) - 1;

    private ChunkSeal() {}

    /**
     * Adds the checksums to a chunk that fills the buffer from its position to its limit.
     *
     * @param firstStateMap maps with this number and above belong to states
     */
    static void put(ByteBuffer chunk, int firstStateMap) {
        int start = chunk.limit() - SEAL_BYTES;
        for (int i = chunk.limit() - FOOTER_BYTES / 4; i < start; i++) {
            if (chunk.get(i) != ' ') {
                throw new IllegalStateException(
                        "MVStore's footer has no space for the checksum: its format has changed");
            }
        }
        ByteBuffer whole = chunk.slice();
        putDigits(chunk, start, MAP_DIGITS, firstStateMap);
        int withoutStates =
                ChunkPages.of(ChunkPages.Content.of(whole)).checksum(map -> map < firstStateMap, SEAL_BYTES);
        putDigits(chunk, start + MAP_DIGITS, SUM_DIGITS, withoutStates);
        CRC32C crc = new CRC32C();
        LongChecksums.update(crc, chunk.duplicate().limit(chunk.limit() - TAIL_BYTES));
        putDigits(chunk, chunk.limit() - TAIL_BYTES, SUM_DIGITS, (int) crc.getValue());
    }

    private static void putDigits(ByteBuffer into, int at, int digits, int number) {
        for (int i = 0; i < digits; i++) {
            into.put(at + i, (byte) ((number >>> (4 * i)) & 0xf));
        }
    }

    /** Returns the checksum in the last {@link #TAIL_BYTES} of a chunk; -1 if there is none. */
    static long read(ByteBuffer tail) {
        return digits(tail, 0, SUM_DIGITS);
    }

    private static long digits(ByteBuffer from, int at, int digits) {
        long number = 0;
        for (int i = 0; i < digits; i++) {
            int digit = from.get(at + i);
            if (digit < 0 || digit > 0xf) {
                return -1;
            }
            number |= (long) digit << (4 * i);
        }
        return number;
    }

    /** Returns whether everything except the pages of states is intact. Does not read those pages. */
    static boolean isWholeWithoutStates(ChunkPages.Content chunk) {
        try {
            ByteBuffer seal = chunk.read(chunk.length() - SEAL_BYTES, SEAL_BYTES);
            long firstStateMap = digits(seal, 0, MAP_DIGITS);
            long expected = digits(seal, MAP_DIGITS, SUM_DIGITS);
            int found = ChunkPages.of(chunk).checksum(map -> map < firstStateMap, SEAL_BYTES);
            return firstStateMap >= 0 && expected == Integer.toUnsignedLong(found);
        } catch (IllegalArgumentException | MVStoreException damagedTableOrUnreadable) {
            return false;
        }
    }
}
