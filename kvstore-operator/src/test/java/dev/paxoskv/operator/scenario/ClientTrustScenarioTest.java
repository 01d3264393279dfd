package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.tls.OtherIssuer;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who can log in to a cluster whose members have a certificate from a shared issuer. */
@Tag("full")
class ClientTrustScenarioTest {

    private static final String CLIENT_CA = "PAXOSKV_TLS_CLIENT_CA_FILE";
    private static final String CRL = "PAXOSKV_TLS_CRL_FILE";

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();
    private final OtherIssuer shared = new OtherIssuer("shared");

    @AfterEach
    void stop() {
        world.close();
    }

    private void create(String more) {
        world.createSecret("mine", shared.secret("*.demo-peers." + world.namespace + ".svc"));
        world.apply(OperatorHarness.THREE + "tls: {mode: Secret, secretName: mine" + more + "}\n");
        world.until("three members", () -> world.isStable(3));
    }

    private String file(String secret, String key) {
        return NodeCertificate.text(
                world.client
                        .secrets()
                        .inNamespace(world.namespace)
                        .withName(secret)
                        .get(),
                key);
    }

    private long podsWith(String variable) {
        return world.kubelet.pods().stream()
                .flatMap(pod -> pod.getSpec().getContainers().getFirst().getEnv().stream())
                .map(EnvVar::getName)
                .filter(variable::equals)
                .count();
    }

    @Test
    void newClusterAcceptsOnlyClientsOfOperatorAndChecksRevocationLists() {
        create("");
        assertThat(podsWith(CLIENT_CA)).isEqualTo(3);
        assertThat(file("demo-node-tls", "client-ca.crt")).isEqualTo(file("demo-ca-key", "tls.crt"));
        assertThat(file("demo-node-tls", "ca.crt")).contains(shared.certificate());

        world.patch("{\"spec\":{\"tls\":{\"crlSecret\":\"lists\"}}}");
        world.until("the missing Secret", () -> world.has("Encrypted", "True", "CertificateProblem"));
        world.untilReconciliations(3);
        assertThat(podsWith(CRL)).isZero();
        String list = shared.revocationList(7);
        world.createSecret("lists", Map.of("ca.crl", list));
        world.until("pods with the list", () -> world.isStable(3) && podsWith(CRL) == 3);
        assertThat(file("demo-node-tls", "ca.crl")).isEqualTo(list);
    }

    /** The pods of an older operator have no CA file for clients, and its resource has no decision. */
    @Test
    void existingClusterKeepsItsClientsAndPodsUntilSpecChanges() {
        assumeTrue(world.mock != null, "a real API server tracks who owns the removed fields");
        create(", trustIssuerForClients: true");
        List<String> pods = world.podUids();
        world.stopOperator();
        world.patch("{\"spec\":{\"tls\":{\"trustIssuerForClients\":null}}}");
        PaxosKVCluster cluster = world.resource();
        cluster.setStatus(Serialization.unmarshal(
                "tls: {mode: Secret}\nclusterId: '" + cluster.getStatus().clusterId() + "'",
                PaxosKVClusterStatus.class));
        var _ = world.client.resource(cluster).updateStatus();
        world.restartOperator();
        world.until("three members", () -> world.isStable(3));
        assertThat(world.podUids()).containsExactlyInAnyOrderElementsOf(pods);
        assertThat(podsWith(CLIENT_CA)).isZero();

        world.patch("{\"spec\":{\"version\":\"1.1.0\"}}");
        world.until("the new version", () -> world.isStable(3));
        assertThat(podsWith(CLIENT_CA)).isZero();

        world.patch("{\"spec\":{\"tls\":{\"trustIssuerForClients\":false}}}");
        world.until("pods with a CA file for clients", () -> world.isStable(3) && podsWith(CLIENT_CA) == 3);
        assertThat(file("demo-node-tls", "client-ca.crt")).doesNotContain(shared.certificate());
    }
}
