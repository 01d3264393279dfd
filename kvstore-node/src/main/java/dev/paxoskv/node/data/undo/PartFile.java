package dev.paxoskv.node.data.undo;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A new file of the undo history, which has a temporary name until it is durable. Closing it before that deletes it. */
final class PartFile implements Closeable {
    /** A sync of the journal may have to wait for what another file has not synced. */
    private static final int SYNC_BYTES = 4 << 20;

    private final Disk disk;
    private final String name;
    private final Disk.File file;
    private long size;
    private long synced;
    private boolean isFinished;

    PartFile(Disk disk, long id) throws IOException {
        this.disk = disk;
        name = SegmentFile.name(id, SegmentFile.PART);
        file = disk.open(name, Disk.Access.CREATE);
    }

    String name() {
        return name;
    }

    long size() {
        return size;
    }

    void append(byte[] bytes, int length) throws IOException {
        file.write(ByteBuffer.wrap(bytes, 0, length), size);
        size += length;
        if (size - synced >= SYNC_BYTES) {
            file.force();
            synced = size;
        }
    }

    /** Makes the file durable under its final name. */
    void finish(String finalName) throws IOException {
        file.force();
        disk.rename(name, finalName);
        isFinished = true;
        disk.syncDirectory();
    }

    @Override
    public void close() throws IOException {
        file.close();
        if (!isFinished) {
            disk.delete(name);
        }
    }
}
