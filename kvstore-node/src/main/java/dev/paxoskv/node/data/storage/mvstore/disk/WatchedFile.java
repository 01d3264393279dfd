package dev.paxoskv.node.data.storage.mvstore.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Notices that another process has truncated a file, or has copied other content over it. It reads back the start of its last
 * write, which an older copy lacks. It does so before each write, which would hide the loss, and after each read, which could
 * return foreign data. From then on, both fail.
 *
 * <p>One thread writes. Other threads take no lock: as with a seqlock, they discard a comparison that overlaps a change.
 */
final class WatchedFile implements Disk.File {
    /** Covers the header of a batch or a chunk. */
    private static final int SAMPLE_BYTES = 128;

    private record Sample(long position, ByteBuffer bytes) {
        static final Sample NONE = new Sample(0, ByteBuffer.allocate(0));

        static Sample of(ByteBuffer from, long position) {
            byte[] start = new byte[Math.min(SAMPLE_BYTES, from.remaining())];
            from.get(from.position(), start);
            return new Sample(position, ByteBuffer.wrap(start));
        }

        /** One repeated byte is no header, and an older copy may well have it in the same place. */
        boolean isFiller() {
            return bytes.capacity() == SAMPLE_BYTES
                    && bytes.slice(0, SAMPLE_BYTES - 1).equals(bytes.slice(1, SAMPLE_BYTES - 1));
        }

        boolean overlaps(long from, long to) {
            return from < position + bytes.capacity() && position < to;
        }
    }

    private final Disk.File file;

    /** Rises after an expectation is withdrawn, and before the file changes. */
    private final AtomicLong changes = new AtomicLong();

    private volatile Sample sample = Sample.NONE;
    private volatile long leastSize;
    private volatile boolean overwritten;

    /** Where the last unsynced write has ended. One that continues it has no header, and may be all zeros. */
    private volatile long unsyncedEnd = -1;

    WatchedFile(Disk.File file) throws IOException {
        this.file = file;
        leastSize = file.size();
    }

    @Override
    public boolean isOverwritten() {
        return compare(true);
    }

    private boolean compare(boolean withSize) {
        long before = changes.get();
        if (!overwritten && differs(withSize) && changes.get() == before) {
            overwritten = true;
        }
        return overwritten;
    }

    private boolean differs(boolean withSize) {
        Sample expected = sample;
        long expectedSize = leastSize;
        ByteBuffer found = ByteBuffer.allocate(expected.bytes().capacity());
        try {
            file.read(found, expected.position());
            return !found.flip().equals(expected.bytes()) || (withSize && file.size() < expectedSize);
        } catch (EOFException _) {
            return true;
        } catch (IOException _) {
            return false; // a closed file, or a timeout of a network volume, proves nothing
        }
    }

    private void requireOwnContent(boolean withSize) throws IOException {
        if (compare(withSize)) {
            throw new IOException("the file was overwritten or truncated while it was in use");
        }
    }

    private void beforeChange(long from, long to) {
        if (sample.overlaps(from, to)) {
            sample = Sample.NONE;
        }
        changes.incrementAndGet();
    }

    @Override
    public void read(ByteBuffer into, long position) throws IOException {
        file.read(into, position);
        requireOwnContent(false);
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
        if (!from.hasRemaining()) {
            return;
        }
        long end = position + from.remaining();
        requireOwnContent(end >= leastSize);
        beforeChange(position, end);
        Sample next = position == unsyncedEnd ? sample : Sample.of(from, position);
        file.write(from, position);
        sample = next.isFiller() ? sample : next;
        unsyncedEnd = end;
        leastSize = Math.max(leastSize, end);
    }

    @Override
    public void truncate(long size) throws IOException {
        requireOwnContent(true);
        leastSize = Math.min(leastSize, size);
        beforeChange(size, Long.MAX_VALUE);
        file.truncate(size);
    }

    @Override
    public void force() throws IOException {
        unsyncedEnd = -1;
        file.force();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
