package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.tls.OtherIssuer;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a new cluster gives up no protection while a Secret for TLS is missing, invalid or foreign. */
@Tag("full")
class UnusableSecretsScenarioTest {

    private static final String ONE = OperatorHarness.THREE.replace("replicas: 3", "replicas: 1");
    private static final Map<String, String> INVALID =
            Map.of("tls.crt", "x", "tls.key", "x", "ca.crt", "x", "ca.crl", "x");

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();
    private final OtherIssuer issuer = new OtherIssuer("company");

    @AfterEach
    void stop() {
        world.close();
    }

    private Resource<Secret> secret(String name) {
        return world.client.secrets().inNamespace(world.namespace).withName(name);
    }

    private String clientAuthorities() {
        return NodeCertificate.text(secret("demo-node-tls").get(), "client-ca.crt");
    }

    private void assertTrustsOnlyOperator() {
        assertThat(clientAuthorities())
                .isEqualTo(NodeCertificate.text(secret("demo-ca-key").get(), "tls.crt"));
    }

    private void assertClosedAndNotReady() {
        world.until("a pod", () -> !world.kubelet.pods().isEmpty());
        world.untilReconciliations(10);
        assertThat(world.condition("Encrypted").orElseThrow().getReason()).isEqualTo("CertificateProblem");
        assertThat(world.condition("Ready").orElseThrow().getStatus()).isEqualTo("False");
        assertThat(world.kubelet.pods()).singleElement().satisfies(pod -> {
            assertThat(pod.getMetadata().getAnnotations()).containsEntry("paxoskv.dev/tls", "required");
            assertThat(pod.getSpec().getContainers().getFirst().getEnv())
                    .contains(new EnvVar("PAXOSKV_LOGIN_REQUIRED", "true", null));
        });
    }

    /** The Secret "given" is first missing, then invalid, and at last valid. */
    private void createWithLateSecret(String tls, Map<String, String> valid, Runnable checkMeanwhile) {
        world.apply(ONE + "tls: {" + tls + "}\n");
        assertClosedAndNotReady();
        checkMeanwhile.run();
        world.createSecret("given", INVALID);
        assertClosedAndNotReady();
        checkMeanwhile.run();
        var _ = secret("given").delete();
        world.createSecret("given", valid);
        world.until("a member", () -> world.isStable(1));
    }

    @Test
    void podsHaveNothingToMountWithoutTheirCertificate() {
        createWithLateSecret(
                "mode: Secret, secretName: given",
                issuer.secret("*.demo-peers." + world.namespace + ".svc"),
                () -> assertThat(secret("demo-node-tls").get()).isNull());
    }

    @Test
    void onlyOperatorIssuesLoginsWithoutTheAuthoritiesOfClients() {
        createWithLateSecret(
                "clientCaSecret: given", Map.of("ca.crt", issuer.certificate()), this::assertTrustsOnlyOperator);
        assertThat(clientAuthorities()).contains(issuer.certificate());
    }

    @Test
    void authorityIsNotTrustedWithoutItsRevocationList() {
        world.createSecret("clients", Map.of("ca.crt", issuer.certificate()));
        createWithLateSecret(
                "clientCaSecret: clients, crlSecret: given",
                Map.of("ca.crl", issuer.revocationList(7)),
                this::assertTrustsOnlyOperator);
        assertThat(clientAuthorities()).contains(issuer.certificate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo-ca-key", "demo-node-tls", "demo-root-tls"})
    void formsNoClusterWithSecretOfAnotherApplication(String name) {
        world.createSecret(name, issuer.secret("*.demo-peers." + world.namespace + ".svc"));
        Secret foreign = secret(name).get();
        world.apply(ONE);
        assertClosedAndNotReady();
        assertThat(world.condition("Encrypted").orElseThrow().getMessage()).contains(name);
        assertThat(world.nodes.formed).isZero();
        assertThat(secret(name).get()).isEqualTo(foreign);
        var _ = secret(name).delete();
        world.until("a member", () -> world.isStable(1));
    }
}
