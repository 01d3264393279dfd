package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyEgressRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connections that the pods of a cluster may open. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EgressSpec(
        @JsonPropertyDescription(
                "Lets the members, the archiver and the jobs reach DNS and the members, and nothing else"
                        + " unless a rule or another policy allows it.")
        @Default("true")
        @Nullable Boolean enabled,

        @JsonPropertyDescription(
                "More destinations, as in the field egress of a NetworkPolicy: buckets, or issuers of tokens.")
        @Size(max = 100) @Nullable List<NetworkPolicyEgressRule> rules) {}
