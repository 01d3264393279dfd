package dev.paxoskv.node.server.replica.space;

/**
 * The limits for the space that a member uses on its volume and in its heap.
 *
 * @param quotaBytes the maximum size of its data; {@link Long#MAX_VALUE} for the volume without the reserve
 * @param reserveBytes the reserve: space that new data cannot use, so that deletes, compaction, checkpoints and a restart
 *     always work. On a small volume it is at most a quarter of the volume
 * @param memoryBytes the maximum memory for the index of all keys and the leases together
 * @param dataBytes the {@link DataQuota}; {@link Long#MAX_VALUE} for none
 */
public record SpaceLimits(long quotaBytes, long reserveBytes, long memoryBytes, long dataBytes) {

    /** The whole volume, without a reserve. */
    public static final SpaceLimits NONE = new SpaceLimits(Long.MAX_VALUE, 0);

    private static final int LARGEST_SHARE_OF_VOLUME = 4;

    /**
     * Checks the limits.
     *
     * @throws IllegalArgumentException if one is negative, or the quota is 0
     */
    public SpaceLimits {
        if (quotaBytes < 1 || dataBytes < 1) {
            throw new IllegalArgumentException(
                    "invalid quota of " + Math.min(quotaBytes, dataBytes) + " bytes: must be at least 1");
        }
        if (reserveBytes < 0) {
            throw new IllegalArgumentException("invalid reserve of " + reserveBytes + " bytes: must not be negative");
        }
    }

    /** Creates limits without a data quota. */
    public SpaceLimits(long quotaBytes, long reserveBytes, long memoryBytes) {
        this(quotaBytes, reserveBytes, memoryBytes, Long.MAX_VALUE);
    }

    /** Creates limits for the volume only. */
    public SpaceLimits(long quotaBytes, long reserveBytes) {
        this(quotaBytes, reserveBytes, Long.MAX_VALUE);
    }

    /** Returns the reserve for a volume with this number of usable bytes. */
    long reserveOn(long capacity) {
        return Math.min(reserveBytes, capacity / LARGEST_SHARE_OF_VOLUME);
    }
}
