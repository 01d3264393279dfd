package dev.paxoskv.client.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as one node sees it.
 *
 * @param clusterId empty if the node has no cluster yet
 * @param memberId the id of the node that answered
 * @param role its role: {@code leader}, {@code follower}, {@code candidate} or {@code unformed}
 * @param state its state, such as {@code starting} or {@code serving}
 * @param detail explains the state
 * @param ready whether it serves linearizable requests
 * @param commitIndex the last log index that it knows to be committed
 * @param appliedIndex the last log index that it has applied
 * @param leader null if it knows none
 * @param ballot the highest one that it has promised
 * @param configuration the newest members that it knows
 * @param featureLevel the level of features that the cluster has enabled
 * @param version its release
 * @param openAccess whether it serves other machines without authentication
 */
public record Cluster(
        String clusterId,
        String memberId,
        String name,
        String role,
        String state,
        String detail,
        boolean ready,
        long commitIndex,
        long appliedIndex,
        long revision,
        @Nullable Leader leader,
        Ballot ballot,
        @JsonUnwrapped MemberList configuration,
        int featureLevel,
        @Nullable Space space,
        String version,
        boolean openAccess) {
    /** The member that leads. */
    public record Leader(String memberId, String name) {}

    /** An attempt of a member to lead. Later attempts have higher rounds. */
    public record Ballot(long round, String memberId) {}

    /**
     * The storage of the node.
     *
     * @param state {@code ok}, {@code no_space} or {@code stalled}
     * @param fullMembers the ids of the members that lack space
     */
    public record Space(
            String state,
            long freeBytes,
            long usedBytes,
            long quotaBytes,
            long reserveBytes,
            List<String> fullMembers) {}
}
