package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuerNoticeTest {

    @ParameterizedTest
    @CsvSource({
        "Secret, null, false, true",
        "CertManager, null, false, true",
        "SelfManaged, null, false, false",
        "Secret, false, false, false",
        "Secret, null, true, false"
    })
    void tellsOnceOfTheDefaultForAnotherIssuer(String mode, String given, boolean trusts, boolean tells) {
        TlsSpec spec = Serialization.unmarshal("---\ntrustIssuerForClients: " + given, TlsSpec.class);
        PaxosKVClusterStatus status = Serialization.unmarshal(
                "---\ntls: {mode: %s, lastAcceptedSpec: {trustIssuerForClients: %s}}".formatted(mode, trusts),
                PaxosKVClusterStatus.class);

        assertThat(IssuerNotice.of(spec, null, status).isPresent()).isEqualTo(tells);
        assertThat(IssuerNotice.of(spec, status, status)).isEmpty();
    }
}
