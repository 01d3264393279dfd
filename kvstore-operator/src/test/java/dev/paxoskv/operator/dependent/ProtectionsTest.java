package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.trial.BuildVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtectionsTest {

    private static Optional<String> problem(String version, String spec, String status) {
        return Protections.problem(Serialization.unmarshal(
                "---\n{spec: {version: " + version + ", " + spec + "}, status: {" + status + "}}",
                PaxosKVCluster.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        config: {tls.client-cert-auht: 'true'}                                | is tls.client-cert-auth)
        config: {tls.clientCertAuth: 'true'}                                  | is tls.client-cert-auth)
        config: {client-cert-auth: 'true'}                                    | is tls.client-cert-auth)
        config: {paxoskv.login.required: 'true'}                              | is login.required)
        config: {logn.required: 'true'}                                       | is login.required)
        config: {audit-log-path: /tmp/audit}                                  | spec.config.audit-log-path
        config: {auto-compaction-retention: 8h}                               | is compaction.retention)
        config: {storage.qouta: 1Gi}                                          | is storage.quota)
        config: {consol: 'false'}                                             | is console)
        config: {auth.enabled: 'true'}                                        | spec.config.auth.enabled
        config: {audit-file: ''}                                              | audit-file is empty
        podTemplate: {env: [{name: PAXOSKV_AUDIT_FILE}]}                      | audit-file is empty
        config: {compaction-retention: '8'}                                   | has no unit
        jvmOptions: [-Dpaxoskv.compaction.retention=8]                        | has no unit
        config: {oidc.groups-claim: groups}                                   | set oidc.groups-prefix
        config: {oidc.groups-claim: groups, oidc.groups-prefix: 'oidc:'}      | set oidc.groups-prefix
        service: {type: NodePort, loadBalancerSourceRanges: [10.0.0.0/8]}     | NodePort
        """)
    void rejectsWhatWouldNotProtect(String spec, String message) {
        assertThat(problem(BuildVersion.VERSION, spec, "").orElseThrow()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config: {tls-client-cert-auth: 'true', compaction.retention: 8h}",
                "config: {compaction.retention: '0'}",
                "config: {alpah: '9', color: blue, quarkus.log.level: DEBUG, member-zone: ''}",
                "config: {oidc.host: a, oidc.issuer-url: 'https://$(PAXOSKV_OIDC_HOST)'}",
                "config: {oidc.groups-claim: groups, oidc.groups-prefix: 'oidc-group:'}",
                "config: {oidc.groups-claim: groups, oidc.groups-prefix: 'oidc:', oidc.username-prefix: 'sso:'}",
                "podTemplate: {env: [{name: PAXOSKV_AUDIT_FILE, valueFrom: {secretKeyRef: {name: s, key: k}}}]}",
                "service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}",
                "service: {type: ClusterIP, loadBalancerSourceRanges: [10.0.0.0/8]}"
            })
    void acceptsTheNearestHarmlessSpec(String spec) {
        assertThat(problem(BuildVersion.VERSION, spec, "")).isEmpty();
    }

    @Test
    void leavesUnknownKeysToNewerMembers() {
        assertThat(problem("99.0.0", "config: {tls.future: x}", "")).isEmpty();
    }

    @Test
    void clientCertificatesNeedTls() {
        String plain = "tls: {mode: Disabled}";
        assertThat(problem(BuildVersion.VERSION, "tls: {clientCertAuth: true}", plain))
                .isPresent();
        assertThat(problem(BuildVersion.VERSION, "tls: {clientCertAuth: true, mode: SelfManaged}", plain))
                .isEmpty();
        assertThat(problem(BuildVersion.VERSION, "tls: {clientCertAuth: true}", "tls: {mode: SelfManaged}"))
                .isEmpty();
    }
}
