package dev.paxoskv.node.data.storage;

import org.jspecify.annotations.Nullable;

/**
 * The data directory cannot be opened, read or written. The message names the file, the problem and what to do.
 *
 * <p>After an open {@link NodeStorage} has thrown it, nothing more is written, and the node stops. A failed write or sync is
 * never retried, because the state of the file in the operating system is unknown.
 */
public final class StorageException extends RuntimeException {
    /** Creates the exception without a cause. */
    public StorageException(String message) {
        super(message);
    }

    /** Creates the exception with its cause. */
    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
