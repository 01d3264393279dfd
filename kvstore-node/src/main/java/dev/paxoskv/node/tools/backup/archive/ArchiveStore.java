package dev.paxoskv.node.tools.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;

/**
 * The place of archives: files with names such as {@code a/b/c}. A file appears completely or not at all, and is durable
 * then. Thread-safe, also among processes. {@code toString} names the place for users.
 */
public interface ArchiveStore extends AutoCloseable {
    /** Limits the memory of a listing. */
    int MOST_FILES = 2_000_000;

    /** A file, with its name in its directory. */
    record Item(String name, long bytes) {}

    /** Writes the content of a file. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the names of the directories at the top. */
    List<String> directories() throws IOException;

    /** Returns the files of a directory, in any order; none if it is missing. */
    List<Item> list(String directory) throws IOException;

    /** Opens a file. Throws {@link java.nio.file.NoSuchFileException} if it is missing. */
    InputStream read(String name) throws IOException;

    /** Creates or replaces a file. */
    void put(String name, byte[] content) throws IOException;

    /** Creates or replaces a file of any size. If the content throws, nothing changes. */
    void write(String name, Content content) throws IOException;

    /** Deletes a file, if it exists. */
    void delete(String name) throws IOException;

    /** Deletes what writers left in a directory who began before a time and never finished. */
    void deleteUnfinished(String directory, Instant before) throws IOException;

    @Override
    void close();
}
