package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS for connections to the members, and between them. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.mode) || self.mode != 'Secret' || has(self.secretName)",
        message = "tls.secretName is required when tls.mode is Secret")
@ValidationRule(
        value = "!has(self.mode) || self.mode != 'CertManager' || has(self.issuerRef)",
        message = "tls.issuerRef is required when tls.mode is CertManager")
@ValidationRule(
        value = "!has(self.clientCertAuth) || !self.clientCertAuth || ((!has(self.allowPlaintext) ||"
                + " !self.allowPlaintext) && (!has(self.mode) || self.mode != 'Disabled'))",
        message = "tls.clientCertAuth needs TLS for all clients: set tls.allowPlaintext to false, and enable TLS")
public record TlsSpec(
        @JsonPropertyDescription(
                "Where certificates come from: SelfManaged (an authority that the operator creates for this cluster),"
                        + " CertManager, Secret (your own), or Disabled. The default is SelfManaged for new clusters."
                        + " Clusters that were created without TLS stay without it until you set a mode.")
        @Nullable Mode mode,

        @JsonPropertyDescription(
                "Also accept connections without TLS. Set this to true while clients of a running cluster change to"
                        + " TLS.")
        @Nullable Boolean allowPlaintext,

        @JsonPropertyDescription(
                "The Secret with your certificate when mode is Secret. It needs the keys tls.crt, tls.key and ca.crt.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String secretName,

        @JsonPropertyDescription("The issuer when mode is CertManager.") @Nullable IssuerRefSpec issuerRef,

        @JsonPropertyDescription(
                "More host names and IP addresses that clients use, for example of a load balancer. The operator adds"
                        + " them to the certificates that it requests.")
        @Size(max = 50) @ValidationRule(
                value =
                        "self.all(h, h.matches('^([A-Za-z0-9*][A-Za-z0-9.-]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$'))",
                message = "tls.hosts are host names or IP addresses, without a scheme or port")
        @Nullable List<@Size(max = 253) String> hosts,

        @JsonPropertyDescription("The certificate to request when mode is CertManager.") @Nullable CertificateRequestSpec request,

        @JsonPropertyDescription(
                "Whether the issuer of the members' certificate also verifies clients. Then all its users can log in as"
                        + " root. The default is false for new clusters and with clientCaSecret. Otherwise a cluster"
                        + " keeps its setting.")
        @Nullable Boolean trustIssuerForClients,

        @JsonPropertyDescription("A Secret whose key ca.crt has more CA certificates that verify clients, as PEM.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String clientCaSecret,

        @JsonPropertyDescription("Require a client certificate, even with a password or token.") @Nullable Boolean clientCertAuth,

        @JsonPropertyDescription("A Secret whose key ca.crl has certificate revocation lists, as PEM.")
        @Size(max = 253) @Pattern(BackupDestinationSpec.CLAIM) @Nullable String crlSecret,

        @JsonPropertyDescription(
                "The DNS domain of Kubernetes, for the full names in certificates. The default is cluster.local.")
        @Size(max = 128) @Pattern("^" + Formats.DOMAIN + "$")
        @Nullable String clusterDomain) {

    /** No settings. */
    public static final TlsSpec NONE = Unset.of(TlsSpec.class);

    /** The source of the certificates. */
    public enum Mode {
        Disabled,
        SelfManaged,
        CertManager,
        Secret
    }
}
