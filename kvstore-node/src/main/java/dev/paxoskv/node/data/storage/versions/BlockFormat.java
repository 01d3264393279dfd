package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.LongChecksums;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The binary form of a block: versions in ascending order of their changes.
 *
 * <pre>
 *   int   CRC-32C of all that follows
 *   int   number of versions
 *   long  first change
 *   for each version: int change - first change, int offset of the version
 *   for each version: key length, key, revision, sub-revision, create revision, version, lease, value
 * </pre>
 *
 * Numbers inside versions take one to ten bytes (LEB128). The value reaches to the next version or to the end.
 */
public final class BlockFormat {
    private static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;
    private static final int TABLE_ENTRY_BYTES = 2 * Integer.BYTES;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private BlockFormat() {}

    /** Whether a block that starts with these versions may contain a later change: the distance has a limit. */
    static boolean fits(List<StoredVersion> versions, long change) {
        return versions.isEmpty() || change - versions.getFirst().change() <= Integer.MAX_VALUE;
    }

    /** Encodes versions, which must be in ascending order of their changes and {@linkplain #fits fit} into a block. */
    static byte[] encode(List<StoredVersion> versions) {
        List<ByteBuffer> values = new ArrayList<>(versions.size());
        versions.forEach(each -> values.add(ByteBuffer.wrap(each.version().value())));
        return encode(versions, values);
    }

    /** The same with the remaining bytes of these buffers in place of the values. Does not move them. */
    static byte[] encode(List<StoredVersion> versions, List<ByteBuffer> values) {
        int size = HEADER_BYTES;
        for (int i = 0; i < versions.size(); i++) {
            size = Math.addExact(
                    size,
                    TABLE_ENTRY_BYTES
                            + encodedSize(versions.get(i))
                            + values.get(i).remaining());
        }
        byte[] bytes = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        long first = versions.getFirst().change();
        out.putInt(Integer.BYTES, versions.size()).putLong(2 * Integer.BYTES, first);
        int table = HEADER_BYTES;
        out.position(tableEntry(versions.size()));
        for (int i = 0; i < versions.size(); i++) {
            StoredVersion each = versions.get(i);
            out.putInt(table, Math.toIntExact(each.change() - first));
            out.putInt(table + Integer.BYTES, out.position());
            table += TABLE_ENTRY_BYTES;
            put(out, each);
            ByteBuffer value = values.get(i);
            value.get(value.position(), bytes, out.position(), value.remaining());
            out.position(out.position() + value.remaining());
        }
        out.putInt(0, checksum(out));
        return bytes;
    }

    /** Returns all versions of a block. */
    static List<StoredVersion> decode(byte[] block) {
        int count = count(block);
        List<StoredVersion> versions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            versions.add(stored(block, i));
        }
        return versions;
    }

    /** Returns the number of bytes that {@link #put} writes. */
    private static int encodedSize(StoredVersion stored) {
        Version version = stored.version();
        return numberSize(stored.key().length)
                + stored.key().length
                + numberSize(version.modRevision())
                + numberSize(version.subRevision())
                + numberSize(version.createRevision())
                + numberSize(version.version())
                + numberSize(version.lease());
    }

    /** Writes all that precedes the value. */
    private static void put(ByteBuffer out, StoredVersion stored) {
        Version version = stored.version();
        putNumber(out, stored.key().length);
        out.put(stored.key());
        putNumber(out, version.modRevision());
        putNumber(out, version.subRevision());
        putNumber(out, version.createRevision());
        putNumber(out, version.version());
        putNumber(out, version.lease());
    }

    private static void putNumber(ByteBuffer out, long number) {
        long left = number;
        while ((left & ~0x7fL) != 0) {
            out.put((byte) (left | 0x80));
            left >>>= 7;
        }
        out.put((byte) left);
    }

    /** Returns the number of bytes that {@link #putNumber} writes: one for each 7 bits, and at least one. */
    private static int numberSize(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
    }

    private static int checksum(ByteBuffer block) {
        CRC32C crc = new CRC32C();
        LongChecksums.update(crc, block.slice(Integer.BYTES, block.limit() - Integer.BYTES));
        return (int) crc.getValue();
    }

    /** Returns whether a block, which fills a buffer up to its limit, is intact. */
    public static boolean isIntact(ByteBuffer block) {
        return block.limit() >= HEADER_BYTES && block.getInt(0) == checksum(block);
    }

    /** Returns whether a block is intact and is the expected one. It skips the checksum if that is already verified. */
    static boolean isIntact(ByteBuffer block, long firstChange, boolean verified) {
        return block.limit() >= HEADER_BYTES && firstChange(block) == firstChange && (verified || isIntact(block));
    }

    /** Returns the number of an intact block. */
    public static long firstChange(ByteBuffer block) {
        return block.getLong(2 * Integer.BYTES);
    }

    static int count(byte[] block) {
        return count(block, 0);
    }

    /** The same for a block that starts within an array. */
    static int count(byte[] array, int from) {
        return intAt(array, from + Integer.BYTES);
    }

    /** Returns whether a part of an array has ascending changes, and versions that fill it. It may have any content. */
    static boolean hasValidTable(byte[] array, int from, int to) {
        int count = to - from < HEADER_BYTES ? 0 : count(array, from);
        if (count < 1 || count > BlockUsage.MOST_VERSIONS || tableEntry(count) >= to - from) {
            return false;
        }
        int distance = -1;
        int offset = 0;
        for (int i = 0; i < count; i++) {
            int nextDistance = intAt(array, from + tableEntry(i));
            int nextOffset = intAt(array, from + tableEntry(i) + Integer.BYTES);
            boolean follows = i == 0
                    ? nextDistance == 0 && nextOffset == tableEntry(count)
                    : nextDistance > distance && nextOffset > offset;
            if (!follows) {
                return false;
            }
            distance = nextDistance;
            offset = nextOffset;
        }
        return offset < to - from;
    }

    private static int tableEntry(int index) {
        return HEADER_BYTES + index * TABLE_ENTRY_BYTES;
    }

    /** Shifts the changes of a block, so that it starts with this one. */
    static void renumber(byte[] block, long firstChange) {
        LONGS.set(block, 2 * Integer.BYTES, firstChange);
        INTS.set(block, 0, checksum(ByteBuffer.wrap(block)));
    }

    /** Returns a block in which each value is replaced by its size, an int. */
    static byte[] withSizesForValues(byte[] block) {
        int count = count(block);
        int[] valueBytes = new int[count];
        int size = block.length;
        for (int i = 0; i < count; i++) {
            valueBytes[i] = at(block, i).afterKey().skipNumbers();
            size += Integer.BYTES - valueBytes[i];
        }
        byte[] result = new byte[size];
        int in = tableEntry(count);
        int out = in;
        System.arraycopy(block, 0, result, 0, in);
        for (int i = 0; i < count; i++) {
            int end = end(block, 0, block.length, i);
            int length = end - in - valueBytes[i];
            INTS.set(result, tableEntry(i) + Integer.BYTES, out);
            System.arraycopy(block, in, result, out, length);
            INTS.set(result, out + length, valueBytes[i]);
            out += length + Integer.BYTES;
            in = end;
        }
        INTS.set(result, 0, checksum(ByteBuffer.wrap(result)));
        return result;
    }

    private static long firstChange(byte[] block) {
        return (long) LONGS.get(block, 2 * Integer.BYTES);
    }

    /** Returns the change number of a version. */
    static long change(byte[] block, int index) {
        return firstChange(block) + intAt(block, tableEntry(index));
    }

    static long lastChange(byte[] block) {
        return change(block, count(block) - 1);
    }

    /** Returns the index of the first version that is not before a change, or the number of versions. */
    static int indexFrom(byte[] block, long change) {
        int from = 0;
        int to = count(block);
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (change(block, middle) < change) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    static StoredVersion stored(byte[] block, int index) {
        VersionReader in = at(block, index);
        return new StoredVersion(change(block, index), in.key(), in.version());
    }

    static byte[] key(byte[] block, int index) {
        return at(block, index).key();
    }

    static Version version(byte[] block, int index) {
        return at(block, index).afterKey().version();
    }

    /**
     * Returns the version that a change wrote, or null if it is not in the block. Moves the buffer. With any content, it ends and
     * allocates no more than the buffer's size.
     */
    static @Nullable Version versionOf(ByteBuffer block, long change) {
        VersionReader found = find(block, change);
        return found == null ? null : found.version();
    }

    /** The same for only the value, without a copy. */
    static @Nullable ByteBuffer valueOf(ByteBuffer block, long change) {
        VersionReader found = find(block, change);
        return found == null
                ? null
                : block.position(block.limit() - found.info().valueBytes());
    }

    /** Returns a reader after the key of a version, and limits the buffer to that version. */
    @SuppressWarnings("ByteBufferBackingArray") // with its offset
    private static @Nullable VersionReader find(ByteBuffer block, long change) {
        int count = block.getInt(Integer.BYTES);
        long distance = change - firstChange(block);
        int from = 0;
        int to = Math.clamp(distance + 1, 0, count);
        for (int index = to - 1; from < to; index = (from + to) >>> 1) { // without gaps, the first try finds it
            int entry = tableEntry(index);
            if (block.getInt(entry) < distance) {
                from = index + 1;
            } else if (block.getInt(entry) > distance) {
                to = index;
            } else {
                int end = index + 1 < count ? block.getInt(entry + TABLE_ENTRY_BYTES + Integer.BYTES) : block.limit();
                block.position(block.getInt(entry + Integer.BYTES)).limit(end);
                int start = block.arrayOffset();
                return new VersionReader(block.array(), start + block.position(), start + end).afterKey();
            }
        }
        return null;
    }

    static VersionInfo info(byte[] block, int index) {
        return at(block, index).afterKey().info();
    }

    static int subRevision(byte[] block, int index) {
        return at(block, index).afterKey().subRevision();
    }

    /** Returns a value as a slice of the block. */
    static ByteBuffer value(byte[] block, int index) {
        return at(block, index).afterKey().value();
    }

    private static VersionReader at(byte[] block, int index) {
        return at(block, 0, block.length, index);
    }

    /** Returns a reader for a version of the block that fills a part of an array. */
    static VersionReader at(byte[] array, int from, int to, int index) {
        return new VersionReader(array, start(array, from, index), end(array, from, to, index));
    }

    private static int start(byte[] array, int from, int index) {
        return from + intAt(array, from + tableEntry(index) + Integer.BYTES);
    }

    private static int end(byte[] array, int from, int to, int index) {
        return index + 1 < count(array, from) ? start(array, from, index + 1) : to;
    }

    static int intAt(byte[] bytes, int at) {
        return (int) INTS.get(bytes, at);
    }
}
