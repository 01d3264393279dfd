package dev.paxoskv.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what the operator requests from cert-manager, and how it reports a missing certificate. */
class CertificateRequestTest {

    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    private static Map<String, Object> spec(String more) throws UnusableException {
        PaxosKVCluster cluster = new PaxosKVCluster();
        cluster.setMetadata(
                new ObjectMetaBuilder().withName("demo").withNamespace("shop").build());
        return CertificateRequest.spec(
                cluster, Serialization.unmarshal("issuerRef: {name: ca}\n" + more, TlsSpec.class));
    }

    private static UnusableException missing(String issuing, Instant now) {
        return CertificateRequest.missing(
                Serialization.unmarshal("""
                    apiVersion: cert-manager.io/v1
                    kind: Certificate
                    metadata: {name: demo-cert-manager, creationTimestamp: "%s"}
                    status:
                      conditions:
                        - {type: Ready, status: "False", message: the Secret does not exist}
                        - {type: Issuing, status: "%s", message: the common name is required}
                    """.formatted(CREATED, issuing), GenericKubernetesResource.class), now);
    }

    @Test
    void usesTheDomainOfKubernetes() throws UnusableException {
        assertThat(spec("clusterDomain: k8s.example\nrequest: {shortNames: false}"))
                .containsEntry(
                        "dnsNames",
                        List.of(
                                "*.demo-peers.shop.svc",
                                "*.demo-peers.shop.svc.k8s.example",
                                "demo.shop.svc",
                                "demo.shop.svc.k8s.example"));
    }

    @Test
    void requestsShortNamesAndEllipticKeyByDefault() throws UnusableException {
        assertThat(spec(""))
                .containsOnlyKeys("secretName", "dnsNames", "ipAddresses", "usages", "privateKey", "issuerRef")
                .containsEntry("ipAddresses", List.of("127.0.0.1"))
                .containsEntry("privateKey", Map.of("algorithm", "ECDSA", "size", 256, "rotationPolicy", "Always"));
    }

    @Test
    void adaptsRequestToIssuer() throws UnusableException {
        assertThat(spec("request: {commonName: demo.shop.svc, keyAlgorithm: RSA, shortNames: false}"))
                .containsEntry("commonName", "demo.shop.svc")
                .containsEntry("privateKey", Map.of("algorithm", "RSA", "size", 2048, "rotationPolicy", "Always"))
                .containsEntry(
                        "dnsNames",
                        List.of(
                                "*.demo-peers.shop.svc",
                                "*.demo-peers.shop.svc.cluster.local",
                                "demo.shop.svc",
                                "demo.shop.svc.cluster.local"))
                .doesNotContainKey("ipAddresses");
    }

    @Test
    void waitsOnlyWhileIssuerHasNeitherFailedNorTakenTooLong() {
        assertThat(missing("True", CREATED).isPending()).isTrue();
        assertThat(missing("True", CREATED.plus(CertificateRequest.PATIENCE)).isPending())
                .isFalse();
        UnusableException failed = missing("False", CREATED);
        assertThat(failed.isPending()).isFalse();
        assertThat(failed).hasMessageContaining("the common name is required");
    }
}
