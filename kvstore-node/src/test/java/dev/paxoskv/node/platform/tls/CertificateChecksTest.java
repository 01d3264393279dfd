package dev.paxoskv.node.platform.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.TestAuthority.Extension;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which defects of certificates and revocation lists stop the start, and that a reload adopts no new defect. */
class CertificateChecksTest {
    @TempDir
    Path directory;

    private TestAuthority authority;
    private Issued node;
    private Path lists;
    private TlsOptions options;
    private TlsIdentity identity;

    @BeforeEach
    void start() throws IOException {
        authority = new TestAuthority(directory, "cluster");
        node = authority.node();
        lists = Files.writeString(directory.resolve("crl.pem"), authority.revoking());
        options = authority.options(node, null, lists, false);
        identity = new TlsIdentity(options);
    }

    @Test
    void anAddressMatchesInEachOfItsForms() throws IOException {
        X509Certificate certificate = Pem.certificates(
                        authority.issue("node", Extension.BOTH_LOOPBACKS).certificate())
                .getFirst();
        assertThat(List.of("127.0.0.1", "127.000.0.01", "::1", "[::1]", "0:0:0:0:0:0:0:0001", "[::1%eth9]", "::1%2"))
                .allMatch(host -> CertificateHosts.include(certificate, host));
        assertThat(List.of(
                        "localhost", "127.1", "127.0.0.257", "[127.0.0.1]", "::2", ":::1", "[::1", "::ffff:127.0.0.1"))
                .noneMatch(host -> CertificateHosts.include(certificate, host));
    }

    @Test
    void aTruncatedBundleChangesNoAuthorityAndBlocksNoRenewal() throws IOException {
        Path authorities = Objects.requireNonNull(options.authorities());
        String whole = Files.readString(authorities);
        String cut = whole.substring(0, 100);
        String other = Files.readString(new TestAuthority(directory, "other").certificate());
        Files.writeString(authorities, whole + other + cut);
        identity.reload();
        assertThat(identity.trustManager().getAcceptedIssuers()).hasSize(1);

        Files.writeString(authorities, whole + cut);
        assertThat(adopts(authority.node())).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        LOOPBACK           | ONLY_CLIENT        | lacks the extended key usage serverAuth
        LOOPBACK           | ONLY_KEY_AGREEMENT | lacks the key usage digitalSignature
        ONLY_KEY_AGREEMENT | SERVER_AND_CLIENT  | is not valid for 127.0.0.1
        """)
    void aDefectPreventsAReloadButNoStart(Extension first, Extension second, String reason) throws IOException {
        assertThat(adopts(authority.issue("node", first, second))).isFalse();
        startsWithWarningUntilRenewed(reason);
    }

    @ParameterizedTest
    @CsvSource({"2001, 2002, expired on", "2098, 2099, is valid only from"})
    void aWrongPeriodPreventsAReloadButNoStart(int first, int last, String reason) throws IOException {
        assertThat(adopts(authority.issue("node", startOf(first), startOf(last), Extension.LOOPBACK)))
                .isFalse();
        startsWithWarningUntilRenewed(reason);
    }

    private static Instant startOf(int year) {
        return Instant.parse(year + "-01-01T00:00:00Z");
    }

    @Test
    void aNodeAtAnotherHostRenewsAndChangesItsAuthoritiesButAdoptsNoFurtherDefect() throws IOException {
        assertThat(adopts(authority.issue("node", Extension.SERVER_AND_CLIENT))).isFalse();
        identity = new TlsIdentity(options);

        Files.writeString(
                authority.certificate(), Files.readString(new TestAuthority(directory, "next").certificate()), APPEND);
        identity.reload();
        assertThat(identity.trustManager().getAcceptedIssuers()).hasSize(2);
        assertThat(adopts(authority.issue("node", Extension.SERVER_AND_CLIENT))).isTrue();
        assertThat(adopts(authority.issue("node", Extension.ONLY_CLIENT))).isFalse();
    }

    @Test
    void anExpiredCertificateIsRejectedEvenIfTheCaFileHasIt() throws IOException, CertificateException {
        X509Certificate[] current = chainOf(authority.node());
        X509Certificate[] expired = chainOf(authority.issue("node", startOf(2002), Extension.LOOPBACK));
        CurrentTrustManager trust = new CurrentTrustManager(List.of(current[0], expired[0]));

        trust.checkClientTrusted(current, "UNKNOWN");
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> trust.checkClientTrusted(expired, "UNKNOWN"));
    }

    private static X509Certificate[] chainOf(Issued issued) throws TlsException {
        return Pem.certificates(issued.certificate()).toArray(X509Certificate[]::new);
    }

    @Test
    void aRenewalCannotLoseTheUsageForClients() throws IOException {
        assertThat(adopts(authority.issue("node", Extension.LOOPBACK, Extension.ONLY_SERVER)))
                .isFalse();
        identity = new TlsIdentity(options);
        assertThat(adopts(authority.issue("node", Extension.LOOPBACK, Extension.ONLY_SERVER)))
                .isTrue();
    }

    @Test
    void aRenewalNeedsTheHostButNoUsages() throws IOException {
        assertThat(adopts(authority.issue("node", Extension.SERVER_AND_CLIENT))).isFalse();
        assertThat(adopts(authority.issue("node", Extension.LOOPBACK))).isTrue();
        assertThat(adopts(new TestAuthority(directory, "intermediate", authority).node()))
                .isTrue();
    }

    @Test
    void aCertificateOfAnotherCaIsAdoptedOnceThatCaIsTrusted() throws IOException {
        TestAuthority next = new TestAuthority(directory, "next");
        Issued renewed = next.node();
        assertThat(adopts(renewed)).isFalse();
        Files.writeString(authority.certificate(), Files.readString(next.certificate()), APPEND);
        assertThat(adopts(renewed)).isTrue();
    }

    @Test
    void aNodeWhoseCaFileHasOnlyOtherIssuersCanStartAndRenew() throws IOException {
        TestAuthority own = new TestAuthority(directory, "own");
        node = own.node();
        identity = new TlsIdentity(authority.options(node, null, null, false));
        assertThat(adopts(own.node())).isTrue();
    }

    @Test
    void aRevocationPreventsAReloadButNoStart() throws IOException {
        Issued renewed = authority.node();
        Files.writeString(lists, authority.revoking(renewed.serial()));
        identity.reload();
        assertThat(adopts(renewed)).isFalse();
        startsWithWarningUntilRenewed("is revoked");
    }

    @Test
    void anUnusableCertificateDoesNotDelayARevocation() throws IOException {
        Issued user = authority.user("alice");
        Files.writeString(node.certificate(), "");
        Files.writeString(lists, authority.revoking(user.serial()));
        identity.reload();
        assertThat(isRevoked(user)).isTrue();
    }

    @Test
    void aListRevokesOnlyCertificatesOfItsIssuerAndThoseBelowThem() throws IOException {
        TestAuthority other = new TestAuthority(directory, "other");
        TestAuthority intermediate = new TestAuthority(directory, "intermediate", authority);
        Issued sameSerial = other.user("bob");
        Files.write(lists, authority.revocationList(TestAuthority.END, sameSerial.serial(), intermediate.serial()));
        identity.reload();
        assertThat(isRevoked(sameSerial)).isFalse();
        assertThat(isRevoked(intermediate.user("carol"))).isTrue();
    }

    @Test
    void anUnusableListStopsTheStartAndLeavesTheRevocationsInForce() throws IOException {
        Issued user = authority.user("alice");
        Files.writeString(lists, authority.revoking(user.serial()));
        identity.reload();

        Files.writeString(lists, new TestAuthority(directory, "cluster").revoking());
        keepsRevoked(user, "is not signed by a trusted CA");
        Files.writeString(lists, authority.revoking() + authority.revoking().substring(0, 50));
        keepsRevoked(user, "is incomplete");
        Files.write(lists, authority.revocationList(TestAuthority.END));
        Files.write(lists, authority.revocationList(TestAuthority.END), APPEND);
        keepsRevoked(user, "use PEM for several lists");
        Files.writeString(lists, "");
        keepsRevoked(user, "has no valid revocation list");
        Files.delete(lists);
        keepsRevoked(user, "does not exist");
    }

    @Test
    void anExpiredListReplacesNoOtherButAppliesAtTheStart() throws IOException {
        Issued alice = authority.user("alice");
        Issued bob = authority.user("bob");
        String expired = authority.revoking(startOf(2002), alice.serial());
        Files.writeString(lists, expired);
        identity.reload();
        assertThat(isRevoked(alice)).isFalse();

        identity = new TlsIdentity(options);
        assertThat(identity.warnings()).singleElement().asString().contains("revocation list", "expired on");
        assertThat(isRevoked(alice)).isTrue();

        Files.writeString(lists, expired + authority.revoking(bob.serial()));
        identity.reload();
        assertThat(isRevoked(bob)).isTrue();
    }

    private void startsWithWarningUntilRenewed(String reason) throws IOException {
        assertThat(identity.warnings()).isEmpty();
        identity = new TlsIdentity(options);
        assertThat(identity.warnings()).anyMatch(warning -> warning.contains(reason));
        assertThat(adopts(authority.node())).isTrue();
        assertThat(identity.warnings()).isEmpty();
    }

    private void keepsRevoked(Issued user, String reason) throws TlsException {
        identity.reload();
        assertThat(isRevoked(user)).isTrue();
        doesNotStart(reason);
    }

    private boolean isRevoked(Issued issued) throws TlsException {
        return identity.isRevoked(Pem.certificates(issued.certificate()));
    }

    private boolean adopts(Issued renewed) throws IOException {
        Files.copy(renewed.certificate(), node.certificate(), REPLACE_EXISTING);
        Files.copy(renewed.key(), node.key(), REPLACE_EXISTING);
        identity.reload();
        List<X509Certificate> chain = Pem.certificates(renewed.certificate());
        return identity.certificate().equals(chain.getFirst());
    }

    private void doesNotStart(String reason) {
        assertThatExceptionOfType(TlsException.class)
                .isThrownBy(() -> new TlsIdentity(options))
                .withMessageContaining(reason);
    }
}
