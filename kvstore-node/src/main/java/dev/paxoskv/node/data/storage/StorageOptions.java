package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import java.util.function.LongSupplier;

/**
 * The settings of an engine. They are not stored in the directory, so every start can change them.
 *
 * @param segmentBytes the size of a preallocated journal segment in bytes; a larger batch gets a segment of its own size
 * @param cacheMegabytes the size of the cache for the blocks of the state store, in MiB
 * @param unsavedMegabytes the size of the changes in memory at which the storage
 *     {@link NodeStorage#wantsCheckpoint wants a checkpoint}, in MiB. It wants one sooner if the
 *     {@linkplain MemoryPlan#unsavedBytes memory plan} has less memory for checkpoints
 * @param listener receives events about writes and syncs
 * @param nanoTime a monotonic clock
 * @param sharesDirectory whether a new directory may contain the files of other programs
 */
public record StorageOptions(
        int segmentBytes,
        int cacheMegabytes,
        int unsavedMegabytes,
        StorageListener listener,
        LongSupplier nanoTime,
        boolean sharesDirectory) {

    /** The smallest segment. */
    public static final int MIN_SEGMENT_BYTES = 64 << 10;

    /** The defaults of a node: segments of 16 MiB, and the cache of the memory plan. */
    public static StorageOptions defaults() {
        return new StorageOptions(
                16 << 20, (int) (MemoryPlan.ofProcess().defaultCacheBytes() >> 20), StorageListener.NONE);
    }

    /** The same for a directory that gets no log entries, so that filling large segments would only take time. */
    public static StorageOptions withoutLog() {
        return new StorageOptions(MIN_SEGMENT_BYTES, defaults().cacheMegabytes(), StorageListener.NONE);
    }

    /** Creates options for a directory that must be empty at first. */
    public StorageOptions(
            int segmentBytes,
            int cacheMegabytes,
            int unsavedMegabytes,
            StorageListener listener,
            LongSupplier nanoTime) {
        this(segmentBytes, cacheMegabytes, unsavedMegabytes, listener, nanoTime, false);
    }

    /** Creates options with the system clock. */
    public StorageOptions(int segmentBytes, int cacheMegabytes, int unsavedMegabytes, StorageListener listener) {
        this(segmentBytes, cacheMegabytes, unsavedMegabytes, listener, System::nanoTime);
    }

    /** Creates options whose limit for unsaved changes is that of the memory plan. */
    public StorageOptions(int segmentBytes, int cacheMegabytes, StorageListener listener) {
        this(segmentBytes, cacheMegabytes, (int) (MemoryPlan.ofProcess().mostUnsavedBytes() >> 20), listener);
    }

    /**
     * Checks the limits.
     *
     * @throws IllegalArgumentException if a size is below its minimum
     */
    public StorageOptions {
        if (segmentBytes < MIN_SEGMENT_BYTES) {
            throw new IllegalArgumentException(
                    "a journal segment must have at least " + MIN_SEGMENT_BYTES + " bytes, got " + segmentBytes);
        }
        if (cacheMegabytes < 1) {
            throw new IllegalArgumentException("the cache must have at least 1 MiB, got " + cacheMegabytes);
        }
        if (unsavedMegabytes < 1) {
            throw new IllegalArgumentException(
                    "the limit for unsaved changes must be at least 1 MiB, got " + unsavedMegabytes);
        }
    }

    /** Returns the same options with another listener. */
    public StorageOptions withListener(StorageListener other) {
        return new StorageOptions(segmentBytes, cacheMegabytes, unsavedMegabytes, other, nanoTime, sharesDirectory);
    }

    public StorageOptions withSharedDirectory(boolean shared) {
        return new StorageOptions(segmentBytes, cacheMegabytes, unsavedMegabytes, listener, nanoTime, shared);
    }
}
