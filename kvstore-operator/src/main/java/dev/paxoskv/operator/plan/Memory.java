package dev.paxoskv.operator.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state from earlier reconciliations, read from the status of the resource.
 *
 * @param clusterId the id of the cluster; null if it has not run yet
 * @param epoch the last known epoch of the configuration; 0 if there is none
 * @param topOrdinal the highest ordinal of the last known members; -1 if there are none
 * @param recovery the latest recovery; null if there was none
 */
public record Memory(
        @Nullable String clusterId,
        long epoch,
        int topOrdinal,
        @Nullable RecoveryMemory recovery) {

    /** The memory of a cluster that has not run yet. */
    public static final Memory NONE = new Memory(null, 0, -1, null);

    /**
     * Lets a resource without a past adopt the cluster that its claims record, unless it asks for another backup. The status
     * gets the id only from a quorum, so a user who deletes the claims instead gets a new cluster.
     */
    public Memory orOfClaims(Intent intent, @Nullable FormingRecord forming, List<ClaimView> claims) {
        List<String> ids = claims.stream()
                .filter(claim -> !claim.deleting())
                .map(ClaimView::clusterId)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        boolean wanted = !intent.restores()
                || claims.stream()
                        .anyMatch(claim -> claim.isCopy() || claim.restoration() == ClaimView.Restoration.RESTORED);
        return clusterId == null && forming == null && wanted && ids.size() == 1
                ? new Memory(ids.getFirst(), epoch, topOrdinal, recovery)
                : this;
    }

    /**
     * A recorded recovery.
     *
     * @param survivor the ordinal of the member whose volume is kept; -1 until it is chosen
     * @param newClusterId the id of the new cluster, generated when the recovery was recorded
     * @param stage the current stage
     * @param jobs the existing jobs of a recovery in progress
     */
    public record RecoveryMemory(
            int survivor, String oldClusterId, String newClusterId, Stage stage, List<VolumeJob> jobs) {

        public RecoveryMemory {
            jobs = List.copyOf(jobs);
        }
    }

    /** The stages of a recovery. */
    public enum Stage {
        /** The operator stops all members, and compares their volumes. It changes no volume yet. */
        COMPARING,
        /** The operator turns the survivor's volume into a new cluster. */
        CONVERTING,
        /** The survivor serves clients alone. The volumes of the old cluster still exist. */
        SERVING,
        /** The recovery is complete, or was canceled during the comparison. */
        DONE
    }
}
