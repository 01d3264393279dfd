package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * A volume claim.
 *
 * @param version the resource version; a change with an outdated version is rejected
 * @param deleting it was deleted, and disappears when no pod uses it
 * @param owned it is deleted together with the resource
 * @param nodeGone its node no longer exists, and its pod has not been ready for the time that the user configured
 * @param volumeRetained its volume is known to outlive it; only observed while its storage class is outdated
 * @param memberId the member that last used this volume; null if there was none
 * @param clusterId the cluster of this member; null if none is recorded
 * @param podUid the last known pod of this member
 * @param restoration the state of the restore to this volume
 * @param origin where its member ran
 * @param exclusion why its member was out; null if it never was, or has served since
 */
public record ClaimView(
        int ordinal,
        String uid,
        String version,
        ClaimSize size,
        ClaimClass storageClass,
        boolean deleting,
        boolean owned,
        boolean nodeGone,
        boolean volumeRetained,
        @Nullable String memberId,
        @Nullable String clusterId,
        @Nullable String podUid,
        Restoration restoration,
        Origin origin,
        @Nullable Exclusion exclusion) {

    /** The namespace that is recorded on a claim. */
    public enum Origin {
        UNRECORDED,
        THIS_NAMESPACE,
        OTHER_NAMESPACE,
        /** None is recorded, but the node on the volume is a member in another namespace. */
        REPORTED_ELSEWHERE
    }

    /** Whether only the user may delete it, because the volume may have the only copy of a write. */
    public boolean isKept() {
        return exclusion != null && !deleting;
    }

    boolean isCopy() {
        return !deleting && (origin == Origin.OTHER_NAMESPACE || origin == Origin.REPORTED_ELSEWHERE);
    }

    /** The state of a restore to a volume. */
    public enum Restoration {
        NONE,
        /** The claim was created for the restore. */
        PREPARED,
        /** The volume belongs to a cluster that began with the backup of the spec. */
        RESTORED
    }
}
