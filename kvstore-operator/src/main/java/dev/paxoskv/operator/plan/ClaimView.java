package dev.paxoskv.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * A volume claim.
 *
 * @param version the resource version; a change with an outdated version is rejected
 * @param resize why its volume is smaller than requested; null if it is not
 * @param deleting it was deleted, and disappears when no pod uses it
 * @param owned it is deleted together with the resource
 * @param nodeGone its node no longer exists, and its pod has not been ready for the time that the user configured
 * @param memberId the member that last used this volume; null if there was none
 * @param podUid the last known pod of this member
 * @param restoration the state of the restore to this volume
 * @param origin where its member ran
 */
public record ClaimView(
        int ordinal,
        String uid,
        String version,
        long requestedBytes,
        @Nullable Resize resize,
        boolean deleting,
        boolean owned,
        boolean nodeGone,
        @Nullable String memberId,
        @Nullable String podUid,
        Restoration restoration,
        Origin origin) {

    /** The namespace that is recorded on a claim. */
    public enum Origin {
        UNRECORDED,
        THIS_NAMESPACE,
        OTHER_NAMESPACE
    }

    /** A volume that is smaller than its claim requests. The storage is growing it, or has failed to. */
    public record Resize(boolean failed, String text) {}

    /** The state of a restore to a volume. */
    public enum Restoration {
        NONE,
        /** The claim was created for the restore. */
        PREPARED,
        /** The volume has the data of the backup. */
        RESTORED
    }
}
