package dev.paxoskv.node.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.CurrentKeyManager;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.TlsOptions.Mode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests certificates and keys from files: the errors for invalid files, and the reload of changed files. */
class TlsIdentityTest {

    @TempDir
    Path directory;

    @Test
    void rejectsUnusableFilesWithReason() throws IOException {
        Path none = directory.resolve("none.pem");
        Path text = Files.writeString(directory.resolve("text.pem"), "hello");
        Path encrypted = Files.writeString(
                directory.resolve("encrypted.pem"),
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
        TestCertificates node = TestCertificates.NODE;
        rejects(none, node.key(), node.authority(), "none.pem does not exist");
        rejects(text, node.key(), node.authority(), "text.pem has no certificate");
        rejects(node.certificate(), text, node.authority(), "text.pem has no private key");
        rejects(node.certificate(), encrypted, node.authority(), "is encrypted");
        rejects(node.certificate(), TestCertificates.USER.key(), node.authority(), "does not match the certificate");
        rejects(node.certificate(), node.key(), none, "none.pem does not exist");
    }

    @Test
    void aClientStillRejectsItsOwnExpiredCertificate() {
        assertThatExceptionOfType(TlsException.class)
                .isThrownBy(() -> credentials(TestCertificates.EXPIRED))
                .withMessageContaining("expired on");
    }

    @Test
    void asksForACommonNameOnlyIfASubjectIsMissing() throws IOException {
        TestAuthority named = new TestAuthority(directory, "named");
        for (TestAuthority.Issued issued :
                List.of(new TestAuthority(directory, "").node(), named.issue("", TestAuthority.Extension.LOOPBACK))) {
            rejects(issued.certificate(), issued.key(), named.certificate(), "issue both with a common name");
        }
        Path damaged = Files.writeString(
                directory.resolve("damaged.pem"), "-----BEGIN CERTIFICATE-----\nMAMCAQE=\n-----END CERTIFICATE-----\n");
        rejects(damaged, named.node().key(), named.certificate(), "is damaged");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, false", "ISO-8859-1, false"})
    void readsFilesInAnyEncoding(String encoding, boolean hasMark) throws IOException {
        Path original = TestCertificates.NODE.certificate();
        String text = (hasMark ? Character.toString(0xFEFF) : "") + "# Zürich\n" + Files.readString(original);
        Path saved =
                Files.writeString(directory.resolve("node.pem"), text.replace("\n", "\r\n"), Charset.forName(encoding));
        assertThat(Pem.certificates(saved)).isEqualTo(Pem.certificates(original));
    }

    private static void rejects(Path certificate, Path key, Path authorities, String reason) {
        TlsOptions options = new TlsOptions(certificate, key, authorities, Mode.REQUIRED, false, Duration.ofHours(1));
        assertThatExceptionOfType(TlsException.class)
                .isThrownBy(() -> new TlsIdentity(options))
                .withMessageContaining(reason);
    }

    /** The newer format contains the older ones, after a header of this length. */
    @ParameterizedTest
    @CsvSource({"RSA, 2048, 26", "EC, 256, 28"})
    void readsKeysInOpensslFormats(String algorithm, int size, int header)
            throws NoSuchAlgorithmException, IOException, TlsException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(size);
        KeyPair pair = generator.generateKeyPair();
        byte[] encoded = pair.getPrivate().getEncoded();
        String label = algorithm + " PRIVATE KEY";
        Path file = Files.writeString(
                directory.resolve("key.pem"),
                "-----BEGIN " + label + "-----\n"
                        + Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(encoded, header, encoded.length))
                        + "\n-----END " + label + "-----\n");
        assertThat(Pem.key(file, pair.getPublic())).isEqualTo(pair.getPrivate());
    }

    @Test
    void replacesCertificateOnlyTogetherWithItsKey() throws IOException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.installIn(directory));
        var before = identity.certificate();
        Files.copy(
                TestCertificates.RENEWED.certificate(),
                directory.resolve("node.pem"),
                StandardCopyOption.REPLACE_EXISTING);
        identity.reload();
        assertThat(identity.certificate()).isEqualTo(before);
        TestCertificates.RENEWED.installIn(directory);
        identity.reload();
        assertThat(identity.certificate()).isNotEqualTo(before);
        assertThat(identity.trustManager().getAcceptedIssuers())
                .extracting(issuer -> issuer.getSubjectX500Principal().getName())
                .containsExactly("CN=theirs");
    }

    @Test
    void handshakeUsesSameCertificateUntilItsEnd() throws TlsException {
        Credentials old = credentials(TestCertificates.NODE);
        CurrentKeyManager keys = new CurrentKeyManager(old);
        String alias = String.valueOf(keys.chooseEngineServerAlias("EC", null, null));
        keys.present(credentials(TestCertificates.RENEWED));
        assertThat(keys.getPrivateKey(alias)).isEqualTo(old.key());
        assertThat(keys.getCertificateChain(alias)).containsExactly(old.certificate());
        String next = String.valueOf(keys.chooseEngineServerAlias("EC", null, null));
        assertThat(keys.getPrivateKey(next)).isNotEqualTo(old.key());
        assertThat(keys.chooseEngineServerAlias("RSA", null, null)).isNull();
    }

    @Test
    void checksTheKeyAgainOnlyIfAFileHasChanged() throws TlsException {
        TestCertificates node = TestCertificates.NODE;
        Credentials inUse = credentials(node);

        assertThat(Credentials.readPair(node.certificate(), node.key(), inUse)).isSameAs(inUse);
        assertThatExceptionOfType(TlsException.class)
                .isThrownBy(() -> Credentials.readPair(node.certificate(), TestCertificates.USER.key(), inUse))
                .withMessageContaining("does not match");
    }

    private static Credentials credentials(TestCertificates certificate) throws TlsException {
        return Credentials.read(certificate.certificate(), certificate.key());
    }

    @Test
    void certificateIsValidForItsHosts() throws TlsException {
        var certificate =
                Pem.certificates(TestCertificates.OTHER_HOST.certificate()).getFirst();
        assertThat(List.of("other.example", "OTHER.example", "127.0.0.2", "a.wild.example"))
                .allMatch(host -> CertificateHosts.include(certificate, host));
        assertThat(List.of("example", "x.other.example", "127.0.0.1", "wild.example", "b.a.wild.example", "", "::1"))
                .noneMatch(host -> CertificateHosts.include(certificate, host));
        assertThat(TestCertificates.OTHER_HOST.node().isCertifiedFor("other.example"))
                .isTrue();
        assertThat(NodeTls.OFF.isCertifiedFor("other.example")).isFalse();
    }
}
