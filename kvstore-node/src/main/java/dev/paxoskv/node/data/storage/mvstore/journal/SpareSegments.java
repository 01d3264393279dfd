package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Files that are ready to become journal segments. They are allocated and filled, so that the sync of a batch writes no
 * metadata. Segments that no checkpoint needs become spares again, so a running node rarely fills one.
 *
 * <p>{@link #take} belongs to the thread that appends, and never waits for the other methods. Those belong to the thread
 * that writes checkpoints.
 */
final class SpareSegments {
    /** The number of segments that a node uses between two checkpoints with the default options. */
    private static final int MOST = 4;

    /** With less free space than for this number of segments, there is only one spare. */
    private static final int LEAST_FREE_SEGMENTS = 16;

    private static final int PIECE_BYTES = 1 << 20;

    /** A sync of the journal can have to wait for all unsynced bytes of the volume. */
    private static final int MOST_UNSYNCED_BYTES = 4 * PIECE_BYTES;

    private final Disk disk;
    private final int segmentBytes;
    private final Set<String> namesAtOpen;
    private final Queue<String> ready = new ConcurrentLinkedQueue<>();
    private long names;

    /** Finds the spares in a directory. Deletes those with another size. */
    SpareSegments(Disk disk, int segmentBytes) throws IOException {
        this.disk = disk;
        this.segmentBytes = segmentBytes;
        this.namesAtOpen = disk.list();
        for (String name : namesAtOpen) {
            if (name.startsWith(Segment.SPARE)) {
                if (ready.size() < MOST && sizeOf(name) == segmentBytes) {
                    ready.add(name);
                } else {
                    disk.delete(name);
                }
            }
        }
    }

    private long sizeOf(String name) throws IOException {
        try (Disk.File file = disk.open(name, Disk.Access.READ)) {
            return file.size();
        }
    }

    /**
     * Returns the name of a file with this size, which the caller renames. If no spare is ready, it is a new file without
     * allocated blocks. Syncs take longer on such a file, but the caller does not wait until it is filled.
     */
    String take(long size) throws IOException {
        String spare = size == segmentBytes ? ready.poll() : null;
        if (spare != null) {
            return spare;
        }
        try (Disk.File file = disk.open(Segment.UNFILLED, Disk.Access.CREATE)) {
            file.write(ByteBuffer.allocate(1), size - 1);
        }
        return Segment.UNFILLED;
    }

    /** Turns an unneeded segment into a spare, or deletes it if there are enough. */
    void recycle(Segment dropped) throws IOException {
        int most = disk.freeBytes() < LEAST_FREE_SEGMENTS * (long) segmentBytes ? 1 : MOST;
        if (ready.size() < most && dropped.size() == segmentBytes) {
            addAs(dropped.name());
        } else {
            disk.delete(dropped.name());
            disk.syncDirectory();
        }
    }

    /**
     * Fills a spare if there is none. On an almost full volume there is none: the next segment is allocated when it is
     * needed.
     */
    void prepare() throws IOException {
        if (ready.isEmpty() && disk.freeBytes() >= 2L * segmentBytes) {
            fill();
            addAs(Segment.NEW);
        }
    }

    private void addAs(String name) throws IOException {
        String spare = unusedName();
        disk.rename(name, spare);
        // its old name must be removed durably before the file is used as the next segment
        disk.syncDirectory();
        ready.add(spare);
    }

    /** Never returns a name that was used before, because the appending thread may not have renamed that file yet. */
    private String unusedName() {
        String name;
        do {
            name = Segment.SPARE + "-" + names++;
        } while (namesAtOpen.contains(name));
        return name;
    }

    private void fill() throws IOException {
        try (Disk.File filled = disk.open(Segment.NEW, Disk.Access.CREATE)) {
            ByteBuffer zeros = ByteBuffer.allocate(Math.min(segmentBytes, PIECE_BYTES));
            for (long at = 0; at < segmentBytes; at += zeros.limit()) {
                if (at > 0 && at % MOST_UNSYNCED_BYTES == 0) {
                    filled.force();
                }
                zeros.clear().limit((int) Math.min(zeros.capacity(), segmentBytes - at));
                filled.prefill(zeros, at);
            }
            filled.force();
        }
    }
}
