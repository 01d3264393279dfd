package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last observed state of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaxosKVClusterStatus(
        @JsonPropertyDescription("The generation of the spec that this status refers to.") @Nullable Long observedGeneration,

        @JsonPropertyDescription("The id of the cluster, 16 hex digits. It changes with a recovery or restore.")
        @Nullable String clusterId,

        @JsonPropertyDescription("The epoch of the configuration. It increases by one with each change of the members.")
        @Nullable String configEpoch,

        @JsonPropertyDescription("How many members are voters.") @StatusReplicas @Nullable Integer replicas,

        @JsonPropertyDescription("How many members are ready and caught up.") @PrinterColumn(name = "Ready") @Nullable Integer readyReplicas,

        @JsonPropertyDescription("The label selector of the pods, for the scale subresource.") @LabelSelector @Nullable String selector,

        @JsonPropertyDescription("The pod of the leader.") @PrinterColumn(name = "Leader") @Nullable String leader,

        @JsonPropertyDescription("The oldest version among the members.") @PrinterColumn(name = "Version") @Nullable String version,

        @JsonPropertyDescription("The members, and the pods that will become members.") @Nullable List<MemberStatus> members,

        @JsonPropertyDescription("The encryption of connections.") @Nullable TlsStatus tls,

        @JsonPropertyDescription(
                "Whether the operator requires a login with the Secret NAME-app while the spec has no auth. It decides"
                        + " this when it creates the cluster, and after each change of spec.auth.")
        @Nullable Boolean loginByDefault,

        @JsonPropertyDescription("Whether the members required a login when the operator last reached them.") @Nullable Boolean loginRequired,

        @JsonPropertyDescription("The latest recovery.") @Nullable RecoveryStatus recovery,

        @JsonPropertyDescription("What the archive can restore, as the archiver last reported it.") @Nullable ArchiveStatus archive,

        @JsonPropertyDescription("The takeover of the etcd in spec.bootstrap.follow.") @Nullable FollowStatus follow,

        @JsonPropertyDescription(
                "Available, Ready, Progressing, Degraded, FaultTolerant, Encrypted, Paused and SpecAccepted. Monitored,"
                        + " Archived, TakenOver, LeaderZonesApplied and ClassesApplied if the spec requests them, and UsersApplied if the operator manages users.")
        @Nullable List<Condition> conditions) {

    /** The status of a cluster that the operator has not observed yet. */
    public static final PaxosKVClusterStatus NONE = Unset.of(PaxosKVClusterStatus.class);

    /** The same status with other conditions, which refer to this generation of the spec. */
    public PaxosKVClusterStatus withConditions(@Nullable Long generation, List<Condition> others) {
        return new PaxosKVClusterStatus(
                generation,
                clusterId,
                configEpoch,
                replicas,
                readyReplicas,
                selector,
                leader,
                version,
                members,
                tls,
                loginByDefault,
                loginRequired,
                recovery,
                archive,
                follow,
                others);
    }
}
