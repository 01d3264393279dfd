package dev.paxoskv.node.data.storage.mvstore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SortedSet;

/**
 * A directory of plain files, with only the operations that the engine needs. Tests replace it with a disk that loses
 * unsynced data, or fails.
 *
 * <p>Durability is that of POSIX. The content of a file is durable after {@link File#force}. New names, renames and
 * deletions are durable after {@link #syncDirectory}. Thread-safe; one thread at a time writes a file.
 */
public interface Disk {

    /** The names of the files. */
    SortedSet<String> list() throws IOException;

    /** Opens an existing file, or creates an empty one if asked to. */
    File open(String name, Access access) throws IOException;

    /** Renames a file; replaces a file with that name. */
    void rename(String from, String to) throws IOException;

    /** Removes a file. */
    void delete(String name) throws IOException;

    /** Makes creations, renames and deletions durable. */
    void syncDirectory() throws IOException;

    /** The free space on the volume, in bytes. */
    long freeBytes() throws IOException;

    /**
     * Returns a value that differs after another file has taken this name, such as the inode. Some file systems keep it only
     * while the file is open.
     *
     * @throws java.nio.file.NoSuchFileException if no file has this name
     */
    Object identity(String name) throws IOException;

    /** The path of a file, for messages. */
    String path(String name);

    /** The mode for opening a file. */
    enum Access {
        /** The file exists and will not be changed. */
        READ,
        /** The file exists. */
        WRITE,
        /** The file is new, or emptied. */
        CREATE
    }

    /** An open file. */
    interface File extends AutoCloseable {

        /** Fills the buffer from this position on; fails if the file is too short. */
        void read(ByteBuffer into, long position) throws IOException;

        /** Writes the whole buffer at this position. */
        void write(ByteBuffer from, long position) throws IOException;

        /** The same for a part of the file that small writes will replace. */
        default void prefill(ByteBuffer from, long position) throws IOException {
            write(from, position);
        }

        /** Makes everything written durable, including the file's size. */
        void force() throws IOException;

        /** Returns this file with a guard against other processes, if the disk has any. All writes must use the result. */
        default File watched() throws IOException {
            return this;
        }

        /** Whether another process has overwritten or truncated this {@link #watched} file. Thread-safe. */
        default boolean isOverwritten() {
            return false;
        }

        /** The size in bytes. */
        long size() throws IOException;

        /** Truncates the file to a size. */
        void truncate(long size) throws IOException;

        @Override
        void close() throws IOException;
    }
}
