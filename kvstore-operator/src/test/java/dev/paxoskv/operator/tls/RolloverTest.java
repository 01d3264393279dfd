package dev.paxoskv.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the operator issues, checks and replaces certificates. */
class RolloverTest {

    private static final String DOMAIN = "demo-peers.shop.svc";
    private static final List<String> HOSTS = List.of("*." + DOMAIN, "localhost", "127.0.0.1");
    private static final List<String> MEMBERS = List.of("demo-0." + DOMAIN);
    private static final Duration DAY = Duration.ofDays(1);
    /** The current time, because Java validates certificates with the system clock. */
    private final Instant now = Instant.now();

    private final Authority first = Authority.create("first", now);
    private final Authority second = Authority.create("second", now);

    private Credentials issue(Authority authority) {
        return authority.issue("demo", HOSTS, now);
    }

    @Test
    void issuedCertificatesAreUsable() throws UnusableException {
        Credentials issued = issue(first);
        issued.check(DOMAIN, MEMBERS, now);
        assertThat(first.hasIssued(issued, HOSTS)).isTrue();
        assertThat(first.hasIssued(issued, List.of("localhost"))).isFalse();
        assertThat(second.hasIssued(issued, HOSTS)).isFalse();
        assertThat(issued.isOld(now)).isFalse();
        assertThat(issued.isOld(now.plus(Duration.ofDays(300)))).isTrue();
    }

    @Test
    void readsABundleOfFilesThatWindowsSaved() throws UnusableException {
        String bundle = "\ufeff" + Pem.of(first.certificate()) + "\ufeff" + Pem.of(second.certificate());
        assertThat(Pem.certificates(bundle.replace("\n", "\r\n")))
                .containsExactly(first.certificate(), second.certificate());
    }

    @Test
    void rejectsUnusableCertificatesWithReason() {
        Credentials issued = issue(first);
        assertThatThrownBy(() -> issued.check("other.shop.svc", List.of("demo-0.other.shop.svc"), now))
                .hasMessageContaining("*.other.shop.svc");
        assertThatThrownBy(() -> issued.check(DOMAIN, MEMBERS, now.plus(Duration.ofDays(400))))
                .hasMessageContaining("expired");
        Credentials untrusted = new Credentials(issued.certificate(), issued.key(), Pem.of(second.certificate()));
        assertThatThrownBy(() -> untrusted.check(DOMAIN, MEMBERS, now)).hasMessageContaining("members would reject");
        Credentials mixed = new Credentials(issued.certificate(), issue(first).key(), issued.authorities());
        assertThatThrownBy(() -> mixed.check(DOMAIN, MEMBERS, now)).hasMessageContaining("private key");
    }

    @Test
    void replacesCertificateOfSameAuthorityImmediately() throws UnusableException {
        Credentials renewed = issue(first);
        Rollover next = new Rollover(issue(first), Instant.EPOCH).towards(renewed, DAY, now);
        assertThat(next.credentials()).isEqualTo(renewed);
        assertThat(next.towards(renewed, DAY, now)).isSameAs(next);
    }

    @Test
    void changesAuthorityInThreeSteps() throws UnusableException {
        Credentials old = issue(first);
        Credentials renewed = issue(second);
        Rollover both = new Rollover(old, Instant.EPOCH).towards(renewed, DAY, now);
        assertThat(both.credentials().certificate()).isEqualTo(old.certificate());
        assertThat(Pem.certificates(both.credentials().authorities())).hasSize(2);
        assertThat(both.towards(renewed, DAY, now.plusSeconds(60))).isSameAs(both);

        Rollover used = both.towards(renewed, DAY, now.plus(DAY));
        assertThat(used.credentials().certificate()).isEqualTo(renewed.certificate());
        assertThat(Pem.certificates(used.credentials().authorities())).hasSize(2);
        assertThat(used.towards(renewed, DAY, now.plus(DAY))).isSameAs(used);

        Rollover done = used.towards(renewed, DAY, now.plus(DAY).plus(DAY));
        assertThat(done.credentials()).isEqualTo(renewed);
    }

    /** The members need one or two minutes to read the new certificate. */
    @Test
    void replacesCertificateBeforeItExpires() throws UnusableException {
        Credentials old = issue(first);
        Credentials renewed = issue(second);
        Instant late = old.expiry().minus(Duration.ofMinutes(5));
        Rollover next = new Rollover(old, Instant.EPOCH).towards(renewed, DAY, late);
        assertThat(next.credentials().certificate()).isEqualTo(renewed.certificate());
    }

    /** Clients in Java accept an expired CA, so they must still get renewals from it. */
    @Test
    void expiredAuthorityReplacesOnlyAnExpiredOne() throws UnusableException {
        Authority expired = new OtherIssuer("old", DAY.negated()).authority;
        Credentials renewed = issue(expired);
        assertThatThrownBy(() -> new Rollover(issue(first), Instant.EPOCH).towards(renewed, DAY, now))
                .hasMessageContainingAll("CN=old", "expired at");
        assertThat(new Rollover(issue(expired), Instant.EPOCH)
                        .towards(renewed, DAY, now)
                        .credentials())
                .isEqualTo(renewed);
    }
}
