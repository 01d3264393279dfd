package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * The desired state, with all defaults.
 *
 * @param name the name of the resource; the names of its pods start with it
 * @param replicas the number of members
 * @param paused the operator only updates the status
 * @param hibernate all members are stopped
 * @param frozen the spec is invalid: the operator repairs the cluster, but does not apply the spec
 * @param deleteClaims claims that no member needs are deleted, and all of them with the resource
 * @param rolls outdated pods that work are restarted
 * @param storageBytes the size of a volume
 * @param storageClass the class of a volume, or {@link ClaimClass#DEFAULT}
 * @param setbacks what the operator does not try again for now
 * @param restores the cluster starts from a backup
 * @param tls which connections the members should accept
 * @param replace the id of the member to replace
 * @param recovery the request for a recovery; null if there is none
 */
public record Intent(
        String name,
        int replicas,
        boolean paused,
        boolean hibernate,
        boolean frozen,
        boolean deleteClaims,
        boolean rolls,
        long storageBytes,
        String storageClass,
        Setbacks setbacks,
        boolean restores,
        TlsStage tls,
        @Nullable String replace,
        @Nullable Recovery recovery) {

    /**
     * A request to recover one cluster, at one epoch, from the loss of its quorum.
     *
     * @param survivor the ordinal of the member whose data to keep; -1 for the member with the most data
     * @param clusterId the id of the cluster that lost its quorum
     * @param epoch the epoch of its latest configuration
     * @param expired the request is too old, or its time is in the future
     * @param deletesOtherVolumes the volumes of the other members are deleted when the survivor serves clients
     */
    public record Recovery(int survivor, String clusterId, long epoch, boolean expired, boolean deletesOtherVolumes) {}
}
