package dev.paxoskv.operator.plan;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of the volume of a stopped member.
 *
 * @param clusterId the cluster that it belongs to; null if the volume is empty, and then the other values have no meaning
 * @param epoch the epoch of its newest configuration
 * @param voters the member ids of the voters in this configuration
 * @param removed the configuration says that this member was removed, so later writes are missing
 * @param rolledBack the member has found that the volume lacks some of its votes, so it votes no more
 * @param lastSlot the last slot of the log that a new cluster would contain
 */
public record VolumeContent(
        @Nullable String clusterId,
        String memberId,
        long epoch,
        Set<String> voters,
        boolean removed,
        boolean rolledBack,
        long lastSlot) {

    /** The content of a volume that never belonged to a cluster. */
    public static final VolumeContent EMPTY = new VolumeContent(null, "", 0, Set.of(), false, false, 0);

    public VolumeContent {
        voters = Set.copyOf(voters);
    }
}
