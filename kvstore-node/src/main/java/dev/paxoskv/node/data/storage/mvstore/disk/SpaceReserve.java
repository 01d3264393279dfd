package dev.paxoskv.node.data.storage.mvstore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;

/**
 * A file that only reserves space. When the volume is full, deleting it gives the node space for journal segments and a
 * checkpoint, even if another program filled the volume. Thread-safe.
 */
public final class SpaceReserve {
    /** The reserve. */
    public static final String FILE = "reserve";

    /** The reserve while it is being filled. */
    public static final String NEW = "reserve.new";

    private static final int PIECE_BYTES = 1 << 20;

    private final Disk disk;
    private volatile long size;
    private volatile boolean needed;

    /** Opens the reserve in a directory; deletes an incomplete one. */
    public SpaceReserve(Disk disk) throws IOException {
        this.disk = disk;
        if (disk.list().contains(NEW)) {
            disk.delete(NEW);
        }
        if (disk.list().contains(FILE)) {
            try (Disk.File file = disk.open(FILE, Disk.Access.READ)) {
                size = file.size();
            }
        }
    }

    /** The space that {@link #release} would free, in bytes. */
    public long size() {
        return size;
    }

    /** Frees the space. Does nothing if it is already free. */
    synchronized void release() throws IOException {
        needed = true; // ends a fill that is in progress
        if (size > 0) {
            try {
                disk.delete(FILE);
            } catch (NoSuchFileException deleted) {
                // by an operator who needed space
            }
            size = 0;
        }
    }

    /** Fills the reserve again. Stops if the volume does not have enough space. */
    public void fill(long bytes) {
        needed = false;
        try {
            write(bytes);
            keep(bytes);
        } catch (IOException noRoom) {
            abandon();
        }
    }

    /** Writes zeros, because on most file systems a file that is only extended uses no space. */
    private void write(long bytes) throws IOException {
        try (Disk.File file = disk.open(NEW, Disk.Access.CREATE)) {
            ByteBuffer zeros = ByteBuffer.allocateDirect(PIECE_BYTES);
            for (long at = 0; at < bytes && !needed; at += zeros.limit()) {
                zeros.clear().limit((int) Math.min(PIECE_BYTES, bytes - at));
                file.write(zeros, at);
                file.force(); // in pieces: the journal's syncs must not wait for all of it
            }
        }
    }

    private synchronized void keep(long bytes) throws IOException {
        if (needed) {
            abandon();
        } else {
            disk.rename(NEW, FILE);
            size = bytes;
        }
    }

    private void abandon() {
        try {
            disk.delete(NEW);
        } catch (IOException stays) {
            // the next start deletes it; until then it uses space, which is the purpose of a reserve
            size = 0;
        }
    }
}
