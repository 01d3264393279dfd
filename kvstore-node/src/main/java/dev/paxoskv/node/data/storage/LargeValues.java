package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.platform.memory.MemoryPlan;

/** Refuses data that members with a larger heap have admitted, before this process runs out of memory with it. */
public final class LargeValues {
    private static final long MIB = 1 << 20;

    private LargeValues() {}

    /**
     * Checks the size of a value or a log entry.
     *
     * @throws StorageException if the heap is too small for it
     */
    public static void requireHeapFor(int bytes) {
        if (bytes > MemoryPlan.ofProcess().valueBytes()) {
            throw new StorageException("The heap is too small for a stored value or request of " + bytes
                    + " bytes. Start again with a heap of more than "
                    + Math.ceilDiv(MemoryPlan.heapForValue(bytes), MIB)
                    + " MiB: set -Xmx in PAXOSKV_JAVA_OPTS, or a memory limit of twice that size.");
        }
    }
}
