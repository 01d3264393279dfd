package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.tls.OtherIssuer;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which certificates of the user root a real node accepts, if its own certificate is from a shared issuer. */
@Tag("full")
class RealNodesTrustIT {

    private static final int NO_SUCH_KEY = 404;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hosts: []                                                        | 401 | 401
        clientCaSecret: apps, clientCertAuth: true, crlSecret: lists     | 403 | 404
        trustIssuerForClients: true                                      | 404 | 401
        """)
    void acceptsOnlyTrustedIssuers(String fields, int ofShared, int ofApplications, @TempDir Path directory)
            throws IOException, InterruptedException {
        OtherIssuer shared = new OtherIssuer("shared");
        OtherIssuer applications = new OtherIssuer("applications");
        try (RealCluster cluster = new RealCluster(directory)) {
            OperatorHarness<RealNodes> world = cluster.world;
            world.createSecret("mine", shared.secret("*.demo-peers." + world.namespace + ".svc"));
            world.createSecret("apps", Map.of("ca.crt", applications.certificate()));
            world.createSecret("lists", Map.of("ca.crl", applications.revocationList(7)));
            world.createSecret("shared-root", shared.login("root"));
            world.createSecret("apps-root", applications.login("root"));
            world.apply(RealCluster.THREE.replace("replicas: 3", "replicas: 1")
                    + "tls: {mode: Secret, secretName: mine, " + fields + "}\n");
            world.until("a member", () -> world.isStable(1));
            assertThat(read(cluster, "demo-root-tls")).isEqualTo(NO_SUCH_KEY);
            assertThat(read(cluster, "shared-root")).isEqualTo(ofShared);
            assertThat(read(cluster, "apps-root")).isEqualTo(ofApplications);
        }
    }

    @Test
    void servesNobodyWithoutLoginWhileEntriesAreBad(@TempDir Path directory) throws IOException {
        try (RealCluster cluster = new RealCluster(directory)) {
            OperatorHarness<RealNodes> world = cluster.world;
            world.apply(
                    RealCluster.THREE.replace("replicas: 3", "replicas: 1")
                            + "auth: {roles: [{name: '.'}], users: [{name: alice, passwordSecret: alice}, {name: '..'}, {name: bob, roles: [missing]}]}\n");
            world.until(
                    "the problems",
                    () -> world.condition("UsersApplied")
                            .filter(applied -> applied.getMessage().contains("Secret alice"))
                            .isPresent());
            assertThat(cluster.writes.readWithoutLogin(cluster.endpoint())).isEqualTo(401);

            world.patch("{\"spec\":{\"auth\":{\"enabled\":false,\"roles\":[],\"users\":[]}}}");
            world.until("no login", () -> world.has("UsersApplied", "True", "LoginDisabled") && world.isStable(1));
            assertThat(cluster.writes.readWithoutLogin(cluster.endpoint())).isEqualTo(200);
        }
    }

    /** The status of a read. Java sends a certificate only if the node names its issuer. */
    private static int read(RealCluster cluster, String login) throws IOException, InterruptedException {
        Secret secret = cluster.world
                .client
                .secrets()
                .inNamespace(cluster.world.namespace)
                .withName(login)
                .get();
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.endpoint() + "/api/v1/kv/missing"))
                .build();
        try (HttpClient client = AnyCertificate.client(Duration.ofMinutes(1), NodeCertificate.keyManagers(secret))) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
