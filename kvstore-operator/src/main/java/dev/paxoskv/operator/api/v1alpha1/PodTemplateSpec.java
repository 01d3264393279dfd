package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Additions to the pods of the members. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PodTemplateSpec(
        @JsonPropertyDescription("Labels of the pods.")
        @Size(max = 100) @ValidationRule(
                value = "self.all(k, !k.startsWith('paxoskv.dev/') && !k.startsWith('app.kubernetes.io/'))",
                message = "labels below paxoskv.dev/ and app.kubernetes.io/ are reserved")
        @Nullable Map<String, String> labels,

        @JsonPropertyDescription("Annotations of the pods.")
        @Size(max = 100) @ValidationRule(
                value = "self.all(k, !k.startsWith('paxoskv.dev/'))",
                message = "annotations below paxoskv.dev/ are reserved")
        @Nullable Map<String, String> annotations,

        @JsonPropertyDescription("Labels that a Kubernetes node needs to run the pods.") @Nullable Map<String, String> nodeSelector,

        @JsonPropertyDescription("Where the pods may run. By default, the members of a cluster prefer different nodes.")
        @Nullable Affinity affinity,

        @JsonPropertyDescription("Taints that the pods tolerate.") @Nullable List<Toleration> tolerations,

        @JsonPropertyDescription(
                "How the pods are spread over zones and nodes. By default, they prefer different zones.")
        @Nullable List<TopologySpreadConstraint> topologySpreadConstraints,

        @JsonPropertyDescription("The priority class of the pods.") @Nullable String priorityClassName,

        @JsonPropertyDescription(
                "The service account of the pods. By default, the operator creates one without " + "permissions.")
        @Nullable String serviceAccountName,

        @JsonPropertyDescription("The security context of the pods. By default, they run as user and group 10001. On "
                + "OpenShift, the namespace decides. Other fields do not remove this default.")
        @Nullable PodSecurityContext securityContext,

        @JsonPropertyDescription(
                "The security context of the members' containers. Fields that you leave out keep the strictest value.")
        @Nullable SecurityContext containerSecurityContext,

        @JsonPropertyDescription("How many seconds a member has to shut down. The default is 60.") @Min(5) @Nullable Long terminationGracePeriodSeconds,

        @JsonPropertyDescription("The probes of the members.") @Nullable ProbesSpec probes,

        @JsonPropertyDescription("Containers that run before the member starts, as in a pod's initContainers.")
        @Size(max = 10) @Nullable List<JsonNode> initContainers,

        @JsonPropertyDescription(
                "Containers that run beside the member, as in a pod's containers. The names paxoskv and data are"
                        + " reserved.")
        @Size(max = 10) @Nullable List<JsonNode> sidecars,

        @JsonPropertyDescription("Environment variables of the members. Names that start with PAXOSKV_ are reserved.")
        @Size(max = 100) @ValidationRule(
                value = "self.all(e, !e.name.startsWith('PAXOSKV_'))",
                message = "variables that start with PAXOSKV_ are reserved: use config and jvmOptions")
        @Nullable List<EnvVar> env,

        @JsonPropertyDescription("ConfigMaps and Secrets to mount into the members, read-only.")
        @Size(max = 20) @Nullable List<MountSpec> volumes) {

    /** No additions. */
    public static final PodTemplateSpec NONE = Unset.of(PodTemplateSpec.class);
}
