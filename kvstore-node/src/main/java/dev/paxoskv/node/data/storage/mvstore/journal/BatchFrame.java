package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.LongChecksums;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The frame around the records of a journal write, which makes the write atomic. The binary format is big-endian and
 * has these fields (sizes in bytes):
 *
 * <ol>
 *   <li>mark (4)
 *   <li>checksum (4)
 *   <li>length of the records (4)
 *   <li>number of records (4)
 *   <li>the batch's own journal position (8)
 *   <li>the position up to which the journal was known to be synced when the batch was written (8)
 *   <li>checksum of the previous batch (4)
 *   <li>zero (4)
 * </ol>
 *
 * <p>The own position distinguishes a batch from older content of a reused file. The checksum of the previous batch
 * distinguishes it from an unsynced tail that was removed. The synced position distinguishes damage from an unsynced tail.
 *
 * @param checksum CRC-32C over everything after it, including the records
 * @param length the size of the records in bytes
 * @param count the number of records
 * @param position the batch's own journal position
 * @param synced the journal was durable up to this position
 * @param previousChecksum the checksum of the previous batch
 */
public record BatchFrame(int checksum, int length, int count, long position, long synced, int previousChecksum) {
    public static final int HEADER_BYTES = 40;

    /** Batches start at multiples of this, so that they can be found after a damaged part. */
    static final int ALIGNMENT = 64;

    private static final int MARK = 0x50584B42;
    private static final int CHECKSUM_OFFSET = 4;
    private static final int CHECKED_FROM = 8;

    /** Returns the size in the journal of a batch with records of this size. */
    public static long occupied(long length) {
        return (HEADER_BYTES + length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }

    /** Returns the header for records that consist of these parts. */
    public static byte[] header(List<byte[]> parts, int count, long position, long synced, int previousChecksum) {
        int length = 0;
        for (byte[] part : parts) {
            length = Math.addExact(length, part.length);
        }
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        header.putInt(MARK).putInt(0).putInt(length).putInt(count);
        header.putLong(position).putLong(synced).putInt(previousChecksum).putInt(0);
        CRC32C crc = new CRC32C();
        crc.update(header.position(CHECKED_FROM));
        for (byte[] part : parts) {
            LongChecksums.update(crc, part, 0, part.length);
        }
        return header.putInt(CHECKSUM_OFFSET, (int) crc.getValue()).array();
    }

    /** Returns whether there is a header with this position. */
    static boolean beginsAt(ByteBuffer in, int offset, long position) {
        return in.getInt(offset) == MARK && in.getLong(offset + 16) == position;
    }

    /** Reads a header. */
    public static BatchFrame read(ByteBuffer in) {
        return new BatchFrame(in.getInt(4), in.getInt(8), in.getInt(12), in.getLong(16), in.getLong(24), in.getInt(32));
    }

    /** Returns whether the checksum matches the whole batch, which fills the buffer from its start to its limit. */
    boolean isIntact(ByteBuffer batch) {
        return checksum == checksum(batch);
    }

    private static int checksum(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        LongChecksums.update(crc, batch.duplicate().position(CHECKED_FROM));
        return (int) crc.getValue();
    }
}
