package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A preallocated file of the journal, and its header: the file's first block, which is durable before the file gets its
 * name.
 *
 * <p>A position in the journal is an ascending number: the file's base plus the offset in the file. The base of the next
 * file is this one's base plus its size.
 *
 * @param base the journal position of the file's first byte
 * @param size the file's size in bytes
 * @param previousEnd the journal position after the last batch of the previous file; all its batches are synced
 * @param previousChecksum the checksum of the last batch before this file; 0 if there is none
 */
public record Segment(long base, long size, long previousEnd, int previousChecksum) {

    /** The header uses the first block; batches follow. */
    public static final int HEADER_BYTES = 4096;

    /** The prefix of the names of {@link SpareSegments}. */
    static final String SPARE = "journal.spare";

    /** The name of a spare while it is being filled. */
    public static final String NEW = "journal.new";

    /** The temporary name of the next segment, if no spare was ready. */
    static final String UNFILLED = "journal.unfilled";

    private static final String PREFIX = "journal-";
    private static final long MAGIC = 0x50584B564A524E4CL;
    private static final int FORMAT = 1;
    private static final int FIELD_BYTES = 8 + 4 + 4 * Long.BYTES + 4;

    public String name() {
        return PREFIX + String.format("%016x", base);
    }

    public static boolean isName(String name) {
        return name.startsWith(PREFIX);
    }

    /** The journal position after this file: the base of the next one. */
    public long limit() {
        return base + size;
    }

    public ByteBuffer header(long member) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES)
                .putLong(MAGIC)
                .putInt(FORMAT)
                .putLong(member)
                .putLong(base)
                .putLong(size)
                .putLong(previousEnd)
                .putInt(previousChecksum);
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 0, FIELD_BYTES);
        return out.putInt((int) crc.getValue()).rewind();
    }

    /** Reads the header of the file with this name, and checks that it belongs to this member and file. */
    static Segment read(Disk disk, String name, long member) throws IOException {
        String path = disk.path(name);
        ByteBuffer in = ByteBuffer.allocate(HEADER_BYTES);
        long actualSize;
        try (Disk.File file = disk.open(name, Disk.Access.READ)) {
            actualSize = file.size();
            if (actualSize < HEADER_BYTES) {
                throw Damage.at(path, actualSize, "the file is too short for its header");
            }
            file.read(in, 0);
        }
        in.flip();
        long magic = in.getLong();
        int format = in.getInt();
        CRC32C crc = new CRC32C();
        crc.update(in.array(), 0, FIELD_BYTES);
        if (magic != MAGIC || in.getInt(FIELD_BYTES) != (int) crc.getValue()) {
            throw Damage.at(path, 0, "its header is damaged");
        }
        if (format != FORMAT) {
            throw new StorageException(
                    path + " is a journal of format " + format + ", but this version supports only format " + FORMAT
                            + ". Start the version of PaxosKV that wrote it, or a newer one.");
        }
        long owner = in.getLong();
        Segment segment = new Segment(in.getLong(), in.getLong(), in.getLong(), in.getInt());
        if (owner != member || !segment.name().equals(name) || segment.size != actualSize) {
            throw Damage.at(path, 0, "the file belongs to another directory, or has another name or size");
        }
        return segment;
    }
}
