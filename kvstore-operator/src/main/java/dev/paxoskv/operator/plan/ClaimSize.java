package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * The size of a claim and of its volume.
 *
 * @param capacityBytes the size of the volume; 0 if it is unknown
 * @param blank the claim waits for a new, empty volume
 * @param ownRequest the request is from a growth by the operator, not by a user
 * @param resize why the volume is smaller than requested; null if it is not
 */
public record ClaimSize(
        long requestedBytes,
        long capacityBytes,
        boolean blank,
        boolean ownRequest,
        @Nullable Resize resize) {

    /** A volume that is smaller than its claim requests. The storage is growing it, or has failed to. */
    public record Resize(boolean failed, String text) {}

    /**
     * What the claim should request for a size of the spec. An incomplete growth is taken back as far as Kubernetes allows:
     * the request must stay above the capacity.
     */
    long request(long wanted) {
        return Math.max(wanted, ownRequest && resize != null ? capacityBytes + 1 : requestedBytes);
    }
}
