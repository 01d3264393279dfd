package dev.paxoskv.node.data.storage;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A data directory that an offline tool has locked, in order to replace its data. An engine builds the new data in
 * {@link #beginReplacement()}, and {@link #replace()} moves it into place. At any time, the directory opens with the old
 * data or with the new data, or not at all until the tool is run again.
 *
 * <p>Everything stays inside the directory, which may be a separate volume. Used by one thread.
 */
public interface HeldDirectory extends AutoCloseable {
    /** Replaced data is moved to a directory with this name and a number. */
    String RETIRED = "before-recovery-";

    /** Whether an entry of a data directory has replaced data. */
    static boolean isRetired(String name) {
        return name.matches(RETIRED + "[1-9][0-9]{0,17}");
    }

    /** The content of a directory. */
    enum Content {
        /** No data. */
        EMPTY,
        /** A node's data. */
        DATA,
        /** New data that has only partly replaced the old data: {@link #replace()} continues. */
        HALF_REPLACED,
        /** The unfinished data of an interrupted tool, which can be deleted. */
        UNFINISHED
    }

    /**
     * Returns the current content.
     *
     * @throws StorageException if it is something else
     */
    Content content();

    /** Opens the data. Closing it does not unlock the directory. */
    NodeStorage open(StorageOptions options);

    /** Opens the data for reading, without changing any file. Closing it does not unlock the directory. */
    OfflineLog read();

    /**
     * Returns an empty directory for the new data, on the same file system. Deletes the data of an earlier attempt.
     *
     * @throws IllegalStateException if the directory is {@link Content#HALF_REPLACED}
     */
    Path beginReplacement();

    /**
     * Replaces the old data with the new data, which must be complete and closed. Also continues an interrupted replacement.
     *
     * @return the new location of the old data, if there was any
     * @throws StorageException if a file cannot be moved; call it again then
     */
    Optional<Path> replace();

    /**
     * Deletes unused new data.
     *
     * @throws IllegalStateException if the directory is {@link Content#HALF_REPLACED}
     */
    void abandonReplacement();

    /** Unlocks the directory. */
    @Override
    void close();
}
