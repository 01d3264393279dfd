package dev.paxoskv.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Test;

/** Tests which certificates of other issuers the operator adopts. */
class MemberCertificateTest {

    private static final String DOMAIN = "demo-peers.shop.svc";
    private static final List<String> WILDCARD = List.of("*." + DOMAIN);
    private static final List<String> MEMBERS = List.of("demo-0." + DOMAIN, "demo-1." + DOMAIN);

    private final OtherIssuer issuer = new OtherIssuer("company");

    private void check(List<String> hosts, int usages, KeyPurposeId... purposes) throws UnusableException {
        issuer.issue(hosts, usages, List.of(purposes)).check(DOMAIN, MEMBERS, issuer.now);
    }

    @Test
    void acceptsWhatNodesAccept() {
        assertThatCode(() -> {
                    check(WILDCARD, 0);
                    check(MEMBERS, 0, KeyPurposeId.anyExtendedKeyUsage);
                    check(
                            WILDCARD,
                            KeyUsage.digitalSignature,
                            KeyPurposeId.id_kp_serverAuth,
                            KeyPurposeId.id_kp_clientAuth);
                })
                .doesNotThrowAnyException();
    }

    @Test
    void rejectsMissingUsages() {
        assertThatThrownBy(() -> check(WILDCARD, 0, KeyPurposeId.id_kp_serverAuth))
                .hasMessageContaining("lacks the extended key usage clientAuth");
        assertThatThrownBy(() -> check(WILDCARD, 0, KeyPurposeId.id_kp_clientAuth))
                .hasMessageContaining("lacks the extended key usage serverAuth");
        assertThatThrownBy(() -> check(WILDCARD, KeyUsage.keyAgreement))
                .hasMessageContaining("lacks the key usage digitalSignature");
    }

    @Test
    void rejectsCertificateThatOmitsMember() {
        assertThatThrownBy(() -> check(List.of("demo-0." + DOMAIN), 0))
                .hasMessageContaining("not valid for demo-1." + DOMAIN + ": add *." + DOMAIN);
        assertThatThrownBy(() -> check(List.of("*.other." + DOMAIN), 0)).hasMessageContaining("not valid for demo-0.");
    }

    @Test
    void rejectsFormsThatMembersCannotRead() {
        Credentials issued = issuer.issue(WILDCARD, 0, List.of());
        String oldLabel = issued.certificate().replace("CERTIFICATE", "X509 CERTIFICATE");
        Credentials labeled = new Credentials(oldLabel, issued.key(), issued.authorities());
        assertThatThrownBy(() -> labeled.check(DOMAIN, MEMBERS, issuer.now))
                .hasMessageContaining("tls.crt has no certificate");

        String twoKeys = issued.key().replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY") + issued.key();
        Credentials encrypted = new Credentials(issued.certificate(), twoKeys, issued.authorities());
        assertThatThrownBy(() -> encrypted.check(DOMAIN, MEMBERS, issuer.now))
                .hasMessageContaining("tls.key is encrypted");
    }

    @Test
    void rejectsCertificateBeforeItsStart() {
        Credentials issued = issuer.issue(WILDCARD, 0, List.of());
        assertThatThrownBy(() -> issued.check(DOMAIN, MEMBERS, issuer.now.minus(Duration.ofHours(2))))
                .hasMessageContaining("not valid before");
    }

    @Test
    void checksHostsOfMembersThatHaveNotLeftYet() {
        PaxosKVCluster cluster = Serialization.unmarshal("""
            apiVersion: paxoskv.dev/v1alpha1
            kind: PaxosKVCluster
            metadata: {name: demo, namespace: shop}
            spec: {replicas: 1}
            status: {replicas: 2}
            """, PaxosKVCluster.class);
        assertThat(Hosts.ofMembers(cluster)).isEqualTo(MEMBERS);
    }
}
