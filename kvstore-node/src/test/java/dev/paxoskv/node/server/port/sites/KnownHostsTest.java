package dev.paxoskv.node.server.port.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownHostsTest {
    @Test
    void oneFinalDotMakesNoDifference() throws TlsException {
        X509Certificate certificate =
                Pem.certificates(TestCertificates.OTHER_HOST.certificate()).getFirst();
        KnownHosts hosts = new KnownHosts(
                Set.of("KV.example.org.", "*.shop.example."), name -> CertificateHosts.include(certificate, name));
        for (String end : List.of("", ".", ":4000", ".:4000")) {
            assertThat(List.of("kv.example.org", "a.b.shop.example", "kv.svc.cluster.local", "n1", "a.wild.example"))
                    .allMatch(name -> hosts.containsHostOf(name + end));
            assertThat(List.of("example.org", "shop.example", "local.example", "a.b.wild.example"))
                    .noneMatch(name -> hosts.containsHostOf(name + end));
        }
        assertThat(hosts.containsHostOf("kv.example.org..")).isFalse();
        assertThat(hosts.containsHostOf("[::ffff:10.0.0.1]:4000")).isTrue();
        assertThat(CertificateHosts.include(certificate, "Other.example.")).isTrue();
    }
}
