package dev.paxoskv.node.platform.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The volume of a directory. Unlike {@link java.nio.file.FileStore}, it does not need {@code /proc/mounts}, which systemd can
 * hide. Thread-safe.
 */
public final class Volume {
    /** One PiB: more than any store needs, and small enough for sums. */
    public static final long UNKNOWN_FREE_BYTES = 1L << 50;

    private final File directory;
    private volatile boolean hasSize;

    public Volume(Path directory) {
        this(directory.toFile());
    }

    Volume(File directory) {
        this.directory = directory;
    }

    /**
     * Returns the space that this user can fill, or {@link #UNKNOWN_FREE_BYTES} for a volume that reports no size, such as ramfs.
     *
     * @throws IOException if the directory is gone, or if its volume has stopped answering
     */
    public long freeBytes() throws IOException {
        long free = directory.getUsableSpace();
        if (free > 0 || directory.getTotalSpace() > 0) {
            hasSize = true;
            return free;
        }
        // File also reports each error as 0
        if (hasSize || !Files.isDirectory(directory.toPath())) {
            throw new IOException("cannot read the free space of " + directory);
        }
        return UNKNOWN_FREE_BYTES;
    }
}
