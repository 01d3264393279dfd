package dev.paxoskv.node.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.TestCertificates;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the endpoint of a command in a pod. Literals stand for the answers of DNS, and an invalid one for a denial. */
class OwnMemberTest {
    private static final String FORMER = "https://203.0.113.7:4000";

    private final Map<String, String> pod = new HashMap<>();

    @BeforeEach
    void describePod() {
        Path certificate = TestCertificates.NODE.certificate();
        pod.put("PAXOSKV_CLUSTER_MODE", "managed");
        pod.put("PAXOSKV_HTTP_ADDR", "203.0.113.7:4000");
        pod.put("PAXOSKV_TLS_CERT_FILE", certificate.toString());
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:4000, 127.0.0.1:4000", "203.0.113.7:4001, localhost:4001", "[denied]:4000, localhost:4000"})
    void usesLocalhostUnlessTheNameLeadsHere(String own, String used) {
        pod.put("PAXOSKV_HTTP_ADDR", own);

        assertThat(OwnMember.reachable("https://" + own, pod)).isEqualTo("https://" + used);
    }

    @Test
    void keepsTheNameWithoutCertificateForLocalhost() {
        Path other = TestCertificates.OTHER_HOST.certificate();
        pod.put("PAXOSKV_TLS_CERT_FILE", other.toString());
        assertThat(OwnMember.reachable(FORMER, pod)).isEqualTo(FORMER);

        pod.put("PAXOSKV_TLS_CERT_FILE", other + ".missing");
        assertThat(OwnMember.reachable(FORMER, pod)).isEqualTo(FORMER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://203.0.113.8:4000", FORMER + ",https://203.0.113.8:4000"})
    void keepsOtherEndpoints(String endpoints) {
        assertThat(OwnMember.reachable(endpoints, pod)).isEqualTo(endpoints);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PAXOSKV_CLUSTER_MODE", "PAXOSKV_HTTP_ADDR", "PAXOSKV_TLS_CERT_FILE"})
    void changesNothingOutsideOfAMembersPod(String missing) {
        pod.remove(missing);

        assertThat(OwnMember.reachable(FORMER, pod)).isEqualTo(FORMER);
    }
}
