package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connections to the members, and from the pods of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NetworkPolicySpec(
        @JsonPropertyDescription("Whether the operator creates a network policy. false deletes it.")
        @Default("true")
        @Nullable Boolean enabled,

        @JsonPropertyDescription(
                "The pods of this namespace that may connect to the client ports. Without clients and from, every pod may.")
        @Nullable LabelSelector clients,

        @JsonPropertyDescription(
                "More clients, as in the field from of a NetworkPolicy: pods of other namespaces, or address ranges.")
        @Size(max = 100) @Nullable List<NetworkPolicyPeer> from,

        @JsonPropertyDescription(
                "Outgoing connections. Without this field, the operator neither allows nor limits them.")
        @Nullable EgressSpec egress) {}
