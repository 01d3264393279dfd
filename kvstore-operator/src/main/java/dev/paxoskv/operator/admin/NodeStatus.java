package dev.paxoskv.operator.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status that a node reports.
 *
 * @param clusterId null if its disk is empty
 * @param ready whether the node is quorum-connected
 * @param featureLevel that of its cluster; 0 if it has none
 * @param memberNames the names of the members in the newest configuration that it knows
 */
public record NodeStatus(
        String memberId,
        @Nullable String clusterId,
        boolean ready,
        long appliedSlot,
        String version,
        int featureLevel,
        List<String> memberNames) {

    public NodeStatus {
        memberNames = List.copyOf(memberNames);
    }
}
