package dev.paxoskv.operator.tls;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.CertificateRequestSpec;
import dev.paxoskv.operator.api.v1alpha1.IssuerRefSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The {@code Certificate} that the operator requests from cert-manager. */
final class CertificateRequest {

    /** The time after which a missing certificate is a problem, even if cert-manager reports no failure. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private CertificateRequest() {}

    /** The spec of the {@code Certificate}. cert-manager issues a new certificate after each change of it. */
    static Map<String, Object> spec(PaxosKVCluster cluster, TlsSpec tls) throws UnusableException {
        IssuerRefSpec issuer = tls.issuerRef();
        if (issuer == null) {
            throw new UnusableException("set spec.tls.issuerRef to the issuer of cert-manager");
        }
        CertificateRequestSpec request = Objects.requireNonNullElse(tls.request(), CertificateRequestSpec.NONE);
        List<String> hosts = Hosts.of(cluster, tls, !Boolean.FALSE.equals(request.shortNames()));
        List<String> addresses = hosts.stream().filter(Hosts::isAddress).toList();
        boolean rsa = request.keyAlgorithm() == CertificateRequestSpec.KeyAlgorithm.RSA;
        Map<String, Object> spec = new HashMap<>();
        spec.put("secretName", Names.requested(cluster.getMetadata().getName()));
        spec.put(
                "dnsNames",
                hosts.stream().filter(host -> !Hosts.isAddress(host)).toList());
        spec.put(
                "usages",
                rsa
                        ? List.of("digital signature", "key encipherment", "server auth", "client auth")
                        : List.of("digital signature", "server auth", "client auth"));
        spec.put(
                "privateKey",
                Map.of("algorithm", rsa ? "RSA" : "ECDSA", "size", rsa ? 2048 : 256, "rotationPolicy", "Always"));
        spec.put(
                "issuerRef",
                Map.of(
                        "name", issuer.name(),
                        "kind", Objects.requireNonNullElse(issuer.kind(), "Issuer"),
                        "group", Objects.requireNonNullElse(issuer.group(), "cert-manager.io")));
        if (!addresses.isEmpty()) {
            spec.put("ipAddresses", addresses);
        }
        if (request.commonName() != null) {
            spec.put("commonName", request.commonName());
        }
        return spec;
    }

    /** Explains why the Secret of a {@code Certificate} does not exist. */
    static UnusableException missing(GenericKubernetesResource certificate, Instant now) {
        String name = certificate.getMetadata().getName();
        JsonNode fields = MAPPER.valueToTree(certificate.getAdditionalProperties());
        for (JsonNode condition : fields.at("/status/conditions")) {
            if (condition.path("type").asText().equals("Issuing")
                    && condition.path("status").asText().equals("False")) {
                return new UnusableException("cert-manager cannot issue the Certificate " + name + ": "
                        + condition.path("message").asText() + "; see spec.tls.request");
            }
        }
        String created = certificate.getMetadata().getCreationTimestamp();
        return created == null || now.isBefore(Instant.parse(created).plus(PATIENCE))
                ? new UnusableException("waiting until cert-manager has issued the Certificate " + name, true)
                : new UnusableException("cert-manager has not written the Secret " + name
                        + ": check spec.tls.issuerRef, and run kubectl describe certificaterequest");
    }
}
