package dev.paxoskv.node.data.storage;

import java.nio.file.Path;

/**
 * A storage engine for a node's data. {@link StorageEngines} finds engines by name with Java's service loader. To add one,
 * implement this interface and add a line to {@code META-INF/services}.
 *
 * <p>Implementations have a public constructor without parameters, and no state.
 */
public interface StorageEngine {

    /** The name of the engine in the configuration. */
    String name();

    /**
     * Opens a data directory. If it is missing or empty, first formats it with a random member id, which is durable before
     * this returns. No other process can open the directory at the same time.
     *
     * @throws StorageException if another process has it open, or if it cannot be read or written. Also if it is
     *     damaged, or if its format is unknown to this version
     */
    NodeStorage open(Path directory, StorageOptions options);

    /** Opens a directory like {@link #open}, but may leave {@link NodeStorage#load} to the caller, which can vote before. */
    default NodeStorage openUnloaded(Path directory, StorageOptions options) {
        return open(directory, options);
    }

    /**
     * Opens the Paxos state of a directory for reading, without changing any file.
     *
     * @throws StorageException if the directory is in use, is not a data directory, or is damaged
     */
    OfflineLog openOffline(Path directory);

    /**
     * Locks a directory for an offline tool. Creates it if it is missing.
     *
     * @throws StorageException if another process has it open, if it cannot be read or written, or if the engine does not
     *     use directories
     */
    HeldDirectory hold(Path directory);
}
