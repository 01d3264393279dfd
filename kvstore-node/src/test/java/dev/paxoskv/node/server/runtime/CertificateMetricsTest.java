package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void reportsTheExpiryOfTheCertificateAndOfTheLists(@TempDir Path directory) throws IOException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = new TlsIdentity(cluster.options(cluster.node(), null, lists, false));

        CertificateMetrics.register(registry, new NodeTls(identity, false));

        assertThat(registry.get("paxoskv.tls.expiry.timestamp").gauges())
                .allSatisfy(gauge -> assertThat(gauge.value()).isEqualTo((double) TestAuthority.END.getEpochSecond()))
                .extracting(Gauge::getId)
                .extracting(id -> id.getTag("file"))
                .containsExactlyInAnyOrder("certificate", "crl");
    }

    @Test
    void reportsTheEarliestEndOnTheBestPathToTheRoot(@TempDir Path directory) throws IOException {
        Instant past = Instant.parse("2020-01-01T00:00:00Z");
        TestAuthority root = new TestAuthority(directory, "root");
        TestAuthority middle = new TestAuthority(directory, "middle", root);
        TestAuthority namesake = new TestAuthority(directory, "root");
        TestAuthority.Issued node = middle.node();
        String valid = Files.readString(root.certificate());
        String expired = root.recertify(root, past);

        assertThat(expiry(root, node, expired)).isEqualTo(past);
        assertThat(expiry(root, node, valid + root.recertify(middle, past))).isEqualTo(past);
        assertThat(expiry(root, node, expired + Files.readString(namesake.certificate())))
                .isEqualTo(past);
        assertThat(expiry(root, node, expired + valid)).as("a renewed CA").isEqualTo(TestAuthority.END);
        assertThat(expiry(root, node, valid + namesake.recertify(namesake, past)))
                .as("an unrelated CA")
                .isEqualTo(TestAuthority.END);
        assertThat(expiry(root, node, middle.recertify(root, TestAuthority.END)))
                .as("a cycle")
                .isEqualTo(TestAuthority.END);
    }

    private Instant expiry(TestAuthority root, TestAuthority.Issued node, String trusted) throws IOException {
        Files.writeString(root.certificate(), trusted);
        registry.clear();
        CertificateMetrics.register(
                registry, new NodeTls(new TlsIdentity(root.options(node, null, null, false)), false));
        return Instant.ofEpochSecond(
                (long) registry.get("paxoskv.tls.expiry.timestamp").gauge().value());
    }

    @Test
    void aNodeWithoutTlsHasNoSuchMetric() {
        CertificateMetrics.register(registry, NodeTls.OFF);

        assertThat(registry.getMeters()).isEmpty();
    }
}
