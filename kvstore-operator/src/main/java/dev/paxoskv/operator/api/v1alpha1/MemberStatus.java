package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The status of one member, or of a pod that will become one. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberStatus(
        @JsonPropertyDescription("The name of the pod.") String name,

        @JsonPropertyDescription("The id of the member, 16 hex digits.") @Nullable String memberId,

        @JsonPropertyDescription("The role of the member in the configuration.")
        Role role,

        @JsonPropertyDescription("Whether the member is ready.")
        boolean ready,

        @JsonPropertyDescription("The version that the member runs.") @Nullable String version,

        @JsonPropertyDescription("The last log index that the member has applied.") @Nullable String appliedIndex,

        @JsonPropertyDescription("The UID of the member's volume claim.") @Nullable String pvcUid,

        @JsonPropertyDescription("The node on which the pod runs, or ran last.") @Nullable String node,

        @JsonPropertyDescription("The zone of that node.") @Nullable String zone,

        @JsonPropertyDescription(
                "Why the member is excluded: rolled_back, diverged, files_missing, second_cluster or other_address.")
        @Nullable String excluded) {

    /** The role of a pod in the configuration. */
    public enum Role {
        Leader,
        Voter,
        Learner,
        None
    }
}
