package dev.paxoskv.operator.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status that a node reports.
 *
 * @param memberId the id on its disk
 * @param clusterId the cluster that its disk belongs to; null if the disk is empty
 * @param takesPart it is quorum-connected
 * @param appliedSlot the last slot that it has applied
 * @param knownOrdinals the ordinals of the members in the newest configuration on its disk, even if no quorum confirmed it
 * @param exclusion why it is out; null if it is not
 */
public record NodeReport(
        String memberId,
        @Nullable String clusterId,
        boolean takesPart,
        long appliedSlot,
        List<Integer> knownOrdinals,
        @Nullable Exclusion exclusion) {

    public NodeReport {
        knownOrdinals = List.copyOf(knownOrdinals);
    }
}
