package dev.paxoskv.node.server.replica.space;

import dev.paxoskv.node.platform.memory.MemoryPlan;

/**
 * The approximate memory use of a member's data, in bytes.
 *
 * @param indexBytes the index of all keys
 * @param leaseBytes the leases with their keys
 * @param limitBytes the limit for both together
 */
public record DataMemory(long indexBytes, long leaseBytes, long limitBytes) {

    /** The index and the leases together. */
    public long usedBytes() {
        return indexBytes + leaseBytes;
    }

    /** A heap in which the data can grow by a tenth. */
    long neededHeapBytes() {
        return MemoryPlan.heapFor(usedBytes() + usedBytes() / 10);
    }
}
