package dev.paxoskv.node.faults;

import dev.paxoskv.node.cluster.Commands;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An ext4 file system for the data of one node, which can hang or fill up. Requires root on Linux. */
final class NodeDisk implements AutoCloseable {
    private static final long BYTES = 1L << 30;

    private final Path mountPoint;
    private final Path ballast;
    private boolean frozen;

    private NodeDisk(Path mountPoint) {
        this.mountPoint = mountPoint;
        this.ballast = mountPoint.resolve("ballast");
    }

    /** Creates a directory and mounts an empty file system on it. The image file is next to the directory. */
    static NodeDisk mount(Path directory) {
        Path image = directory.resolveSibling(directory.getFileName() + ".img");
        try {
            Files.deleteIfExists(image);
            Files.createDirectories(directory);
            try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
                file.setLength(BYTES);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        NodeDisk disk = new NodeDisk(directory);
        disk.require(Commands.succeeds("mkfs.ext4", "-q", "-F", "-m", "0", image.toString()), "create");
        disk.require(Commands.succeeds("mount", "-o", "loop", image.toString(), directory.toString()), "mount");
        return disk;
    }

    /** Makes writes hang: they neither complete nor fail. */
    synchronized void freeze() {
        require(Commands.succeeds("fsfreeze", "--freeze", mountPoint.toString()), "freeze");
        frozen = true;
    }

    /** Ends {@link #freeze}. Call this before a kill: a process in a frozen write cannot be killed. */
    synchronized void thaw() {
        if (frozen) {
            require(Commands.succeeds("fsfreeze", "--unfreeze", mountPoint.toString()), "thaw");
            frozen = false;
        }
    }

    /** Uses up all free space except 1 MiB. */
    void fill() {
        try {
            long free = Files.getFileStore(mountPoint).getUsableSpace();
            require(Commands.succeeds("fallocate", "-l", Long.toString(free - (1 << 20)), ballast.toString()), "fill");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Ends {@link #fill}. */
    void free() {
        try {
            Files.deleteIfExists(ballast);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Unmounts the file system. The image stays. */
    @Override
    public void close() {
        thaw();
        require(Commands.succeeds("umount", mountPoint.toString()), "unmount");
    }

    private void require(boolean succeeded, String what) {
        if (!succeeded) {
            throw new IllegalStateException("cannot " + what + " the file system on " + mountPoint);
        }
    }
}
