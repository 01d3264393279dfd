package dev.paxoskv.node.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.tls.CertificateRules;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsContexts;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalAuthorityTest {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final String SUBJECT_KEY_ID = "2.5.29.14";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";

    @Test
    void issuesACertificateThatOnlyAClientCanUse(@TempDir Path files) throws Exception {
        try (LocalAuthority authority = new LocalAuthority("test")) {
            authority.writeCertificate(files.resolve("ca"));
            authority.issue(new Subject("zoë,O=admins", List.of(), 0, 1), files.resolve("user"), files.resolve("key"));
        }
        List<X509Certificate> trusted = Pem.certificates(files.resolve("ca"));
        X509Certificate user =
                Credentials.read(files.resolve("user"), files.resolve("key")).certificate();

        TlsContexts.trusting(trusted).checkClientTrusted(new X509Certificate[] {user}, "EC");
        assertThat(trusted.getFirst().getBasicConstraints()).isPositive();
        assertThat(user.getBasicConstraints()).isNegative();
        for (X509Certificate each : List.of(user, trusted.getFirst())) {
            assertThat(each.getNonCriticalExtensionOIDs()).contains(SUBJECT_KEY_ID, AUTHORITY_KEY_ID);
        }
        assertThat(user.getExtendedKeyUsage()).containsExactly(CLIENT);
        assertThat(user.getSubjectX500Principal().getName()).isEqualTo("CN=zoë\\,O\\=admins");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("key"))))
                .isEqualTo("rw-------");
    }

    @Test
    void signsTheNamesOfANodeForACentury() throws Exception {
        Credentials node =
                LocalAuthority.selfSigned(new Subject("n1", List.of("kv.example", "10.0.0.1", "::1"), -1, 36_500));
        X509Certificate own = node.certificate();

        own.verify(own.getPublicKey());
        own.checkValidity();
        assertThat(CertificateRules.isPair(own, node.key())).isTrue();
        assertThat(own.getExtendedKeyUsage()).containsExactly(SERVER, CLIENT);
        assertThat(own.getSubjectAlternativeNames())
                .containsExactly(List.of(2, "kv.example"), List.of(7, "10.0.0.1"), List.of(7, "0:0:0:0:0:0:0:1"));
        assertThat(Duration.between(
                        own.getNotBefore().toInstant(), own.getNotAfter().toInstant()))
                .hasDays(36_500);
    }
}
