package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The TLS status of a cluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TlsStatus(
        @JsonPropertyDescription("Where certificates come from.")
        TlsSpec.Mode mode,

        @JsonPropertyDescription("Whether all members accept TLS.")
        boolean accepted,

        @JsonPropertyDescription("When the certificate of the members, or a CA in its chain, expires.") @Nullable String certificateExpiresAt,

        @JsonPropertyDescription(
                "The TLS settings of the last accepted spec. While a spec is rejected, the operator renews certificates"
                        + " with these settings.")
        @Nullable TlsSpec lastAcceptedSpec) {}
