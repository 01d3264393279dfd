package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pod settings of the cluster, kept so that the operator can delete the file of a backup after the cluster is gone. They
 * omit the priority class: pods do not need one, and the class may be gone too.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupPodsStatus(
        @JsonPropertyDescription("When a node pulls the image.")
        ImageSpec.@Nullable PullPolicy pullPolicy,

        @JsonPropertyDescription("Names of Secrets with the credentials of the registry.") @Nullable List<String> pullSecrets,

        @JsonPropertyDescription("Labels that a Kubernetes node needs to run the pods.") @Nullable Map<String, String> nodeSelector,

        @JsonPropertyDescription("The node affinity of the pods.") @Nullable NodeAffinity nodeAffinity,

        @JsonPropertyDescription("The taints that the pods tolerate.") @Nullable List<Toleration> tolerations,

        @JsonPropertyDescription("The common labels of the cluster.") @Nullable Map<String, String> labels,

        @JsonPropertyDescription("The common annotations of the cluster.") @Nullable Map<String, String> annotations) {}
