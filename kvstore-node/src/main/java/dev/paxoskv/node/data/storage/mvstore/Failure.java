package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** The first failure of a directory's files, after which nothing is written any more. Thread-safe. */
final class Failure {
    private static final String CHECK_DISK =
            "The node stops: the state of this write on the disk is unknown, and a retry"
                    + " cannot determine it. Check free space, permissions and the disk's health, then start the node again.";
    private static final String MORE_HEAP = "The node stops: its heap is too small."
            + " Start the node again with a larger heap (-Xmx), or with a smaller cache.";

    private final AtomicReference<@Nullable StorageException> first = new AtomicReference<>();
    private final MVStore store;
    private final String storePath;

    Failure(MVStore store, String storePath) {
        this.store = store;
        this.storePath = storePath;
    }

    /** Throws if there was an earlier failure. */
    void check() {
        StorageException earlier = earlier();
        if (earlier != null) {
            throw earlier;
        }
    }

    /**
     * Returns the exception to throw for one of MVStore: the earlier failure, if there is one. A failed checkpoint can close
     * the file at any time, and MVStore then only reports that it is closed.
     */
    RuntimeException explain(MVStoreException e) {
        StorageException earlier = earlier();
        return earlier == null ? e : earlier;
    }

    private @Nullable StorageException earlier() {
        StorageException cause = first.get();
        MVStoreException panic = store.getPanicException();
        if (cause == null && panic != null) {
            cause = ofCheckpoint(panic); // MVStore closes the file before the checkpoint's thread can record why
        }
        return cause == null
                ? null
                : new StorageException("Nothing is written after an earlier failure: " + cause.getMessage(), cause);
    }

    /** Records the failure of a checkpoint, and returns the exception to throw. */
    StorageException ofCheckpoint(Throwable cause) {
        return of("Writing a checkpoint to", storePath, cause);
    }

    /** Records a failure, and returns the exception to throw. */
    StorageException of(String doing, String file, Throwable cause) {
        StorageException failure = new StorageException(
                doing + " " + file + " failed: " + describe(cause) + ". "
                        + (isOutOfMemory(cause) ? MORE_HEAP : CHECK_DISK),
                cause);
        first.compareAndSet(null, failure);
        return failure;
    }

    private static boolean isOutOfMemory(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    private static String describe(Throwable cause) {
        String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.toString() : message;
    }
}
