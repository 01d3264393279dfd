package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Settings of the requested certificate that some issuers of cert-manager need. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CertificateRequestSpec(
        @JsonPropertyDescription("The common name. By default, there is none.") @Size(max = 64) @Nullable String commonName,

        @JsonPropertyDescription("ECDSA (P-256, the default) or RSA (2048 bits).") @Nullable KeyAlgorithm keyAlgorithm,

        @JsonPropertyDescription(
                "Whether to request localhost, 127.0.0.1, NAME and NAME.NAMESPACE. The default is true.")
        @Nullable Boolean shortNames) {

    /** No settings. */
    public static final CertificateRequestSpec NONE = Unset.of(CertificateRequestSpec.class);

    /** The types of private keys, with the names of cert-manager. */
    public enum KeyAlgorithm {
        ECDSA,
        RSA
    }
}
