package dev.paxoskv.node.platform.executable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemAuthoritiesTest {
    @Test
    void trustsEachReadableCertificateOfABundle() throws Exception {
        Path first = TestCertificates.NODE.authority();
        Path second = TestCertificates.RENEWED.authority();
        String bundle = "# Főtanúsítvány\n" + Files.readString(first)
                + "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n" + Files.readString(second);
        KeyStore store = KeyStore.getInstance(SystemAuthorities.TYPE, new SystemAuthorities.Source());
        store.load(new ByteArrayInputStream(bundle.getBytes(StandardCharsets.UTF_8)), null);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);

        assertThat(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers())
                .containsExactlyInAnyOrder(
                        Pem.certificates(first).getFirst(),
                        Pem.certificates(second).getFirst());
    }

    @Test
    void aNamedFileReplacesThatOfTheSystemEvenIfItIsMissing(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("ca.pem");
        Map<String, String> environment = Map.of("SSL_CERT_FILE", file.toString());
        assertThat(SystemAuthorities.bundle(environment)).isEqualTo("NONE");

        Files.createFile(file);
        assertThat(SystemAuthorities.bundle(environment)).isEqualTo(file.toString());
    }
}
