package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.tls.NodeTls;
import dev.paxoskv.node.tls.TestAuthority;
import dev.paxoskv.node.tls.TlsIdentity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void aNodeWithoutTlsHasNoSuchMetric() {
        CertificateMetrics.register(registry, NodeTls.OFF);

        assertThat(registry.getMeters()).isEmpty();
    }
}
