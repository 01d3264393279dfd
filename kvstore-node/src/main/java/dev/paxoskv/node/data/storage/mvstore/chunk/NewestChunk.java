package dev.paxoskv.node.data.storage.mvstore.chunk;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A small file with the position of the newest chunk in the store file. Without it, a start must search the whole store
 * file.
 *
 * <p>Before a chunk is written, this file gets a synced record with its position and that of the previous chunk. So the
 * newest chunk is the one in the last record, or the previous one if that is incomplete. There are two records, written
 * alternately, so that a power failure damages at most one of them.
 */
public final class NewestChunk implements AutoCloseable {
    public static final String FILE = "paxoskv.newest";

    private static final int RECORDS = 2;
    private static final int RECORD_BYTES = 4096;
    private static final int FIELD_BYTES = 5 * Long.BYTES;

    private final Disk.File file;

    /** Identifies the store file; records of other files are ignored. */
    private final byte[] storeHeader;

    private @Nullable Entry last;

    /** The position of a chunk in the store file. */
    record Place(long version, long block) {}

    private record Entry(long number, Place newest, Place previous) {}

    private NewestChunk(Disk.File file, byte[] storeHeader) {
        this.file = file;
        this.storeHeader = storeHeader;
    }

    /** Opens the file, or returns null if there is none. */
    static @Nullable NewestChunk open(Disk disk, Disk.Access access, byte[] storeHeader) throws IOException {
        if (!disk.list().contains(FILE)) {
            return null;
        }
        NewestChunk opened = new NewestChunk(disk.open(FILE, access), storeHeader);
        opened.last = opened.newestRecord();
        return opened;
    }

    /** Creates the file for a store file whose newest chunk is durable. */
    static NewestChunk create(Disk disk, byte[] storeHeader, Place newest) throws IOException {
        NewestChunk created = new NewestChunk(disk.open(FILE, Disk.Access.CREATE), storeHeader);
        created.reset(newest);
        disk.syncDirectory();
        return created;
    }

    /** The possible positions of the newest complete chunk, the newer one first. Empty if no record can be read. */
    List<Place> candidates() {
        return last == null ? List.of() : List.of(last.newest, last.previous);
    }

    /**
     * Writes the last record again, so that a sync makes it durable: it may have come from the page cache (see
     * {@link SafeFileStore}).
     */
    void writeAgain() throws IOException {
        if (last != null) {
            write(last);
        }
    }

    /** Replaces both records, after the newest chunk was found without them. */
    void reset(Place newest) throws IOException {
        file.write(ByteBuffer.allocate(RECORDS * RECORD_BYTES), 0);
        file.force();
        write(new Entry(1, newest, newest));
    }

    /** Records the chunk that is written next. The previous one is durable. */
    void beforeWrite(Place next, Place previous) throws IOException {
        write(new Entry(last == null ? 1 : last.number + 1, next, previous));
    }

    private void write(Entry record) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(RECORD_BYTES)
                .putLong(record.number)
                .putLong(record.newest.version)
                .putLong(record.newest.block)
                .putLong(record.previous.version)
                .putLong(record.previous.block);
        out.putInt(checksum(out.array())).rewind();
        file.write(out, position(record.number));
        file.force();
        last = record;
    }

    private static long position(long number) {
        return number % RECORDS * RECORD_BYTES;
    }

    private int checksum(byte[] entry) {
        CRC32C crc = new CRC32C();
        crc.update(storeHeader);
        crc.update(entry, 0, FIELD_BYTES);
        return (int) crc.getValue();
    }

    private @Nullable Entry newestRecord() throws IOException {
        Entry first = read(0).orElse(null);
        Entry second = read(1).orElse(null);
        return first == null || (second != null && second.number > first.number) ? second : first;
    }

    private Optional<Entry> read(int index) throws IOException {
        if (file.size() < RECORDS * RECORD_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.allocate(RECORD_BYTES);
        file.read(in, (long) index * RECORD_BYTES);
        in.rewind();
        Entry read =
                new Entry(in.getLong(), new Place(in.getLong(), in.getLong()), new Place(in.getLong(), in.getLong()));
        boolean valid = in.getInt() == checksum(in.array()) && position(read.number) == (long) index * RECORD_BYTES;
        return valid ? Optional.of(read) : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
