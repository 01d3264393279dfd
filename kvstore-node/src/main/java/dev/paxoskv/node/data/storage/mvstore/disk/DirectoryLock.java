package dev.paxoskv.node.data.storage.mvstore.disk;

import dev.paxoskv.node.data.storage.PrivateFiles;
import dev.paxoskv.node.data.storage.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Locks a data directory for one process, with a lock on the file {@code LOCK}. The operating system releases it when the
 * process ends for any reason. It is a separate file, because a process loses its lock when it closes any other
 * channel on the same file.
 */
public final class DirectoryLock implements AutoCloseable {
    public static final String FILE_NAME = "LOCK";

    /** The files that this process has locked. It must not even open them again, because closing them would release the lock. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel channel;

    private DirectoryLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /** Locks a directory for reading and writing. Creates the lock file if necessary. */
    public static DirectoryLock exclusive(Path directory) {
        return lock(directory, false, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    }

    /** Locks a directory against writers, without changing any file. */
    public static DirectoryLock shared(Path directory) {
        if (Files.notExists(directory.resolve(FILE_NAME))) {
            throw new StorageException(
                    directory.toAbsolutePath() + " is not a data directory of PaxosKV: it has no file " + FILE_NAME
                            + ". Use the data directory of a node.");
        }
        return lock(directory, true, StandardOpenOption.READ);
    }

    private static DirectoryLock lock(Path directory, boolean shared, StandardOpenOption... options) {
        Path held;
        try {
            held = directory.toRealPath();
        } catch (IOException e) {
            throw unusable(directory, e);
        }
        if (!HELD.add(held)) {
            throw inUse(directory);
        }
        try {
            return new DirectoryLock(held, lockedChannel(held, shared, options));
        } catch (IOException e) {
            HELD.remove(held);
            throw unusable(directory, e);
        } catch (RuntimeException e) {
            HELD.remove(held);
            throw e;
        }
    }

    private static FileChannel lockedChannel(Path directory, boolean shared, StandardOpenOption... options)
            throws IOException {
        FileChannel channel = PrivateFiles.open(directory.resolve(FILE_NAME), Set.of(options));
        try {
            if (channel.tryLock(0, Long.MAX_VALUE, shared) == null) {
                throw inUse(directory);
            }
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static StorageException inUse(Path directory) {
        return new StorageException("The data directory " + directory.toAbsolutePath()
                + " is in use by another process, or used twice in this one. Stop the other process, or choose another"
                + " directory; every node needs its own.");
    }

    private static StorageException unusable(Path directory, IOException e) {
        return new StorageException(
                "Cannot lock the data directory " + directory.toAbsolutePath() + " with its file " + FILE_NAME + ": "
                        + e + ". Check that it exists, and that this user can read and write it.",
                e);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new StorageException("Cannot unlock the data directory: " + e, e);
        } finally {
            HELD.remove(directory);
        }
    }
}
