package dev.paxoskv.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec.Mode;
import dev.paxoskv.operator.dependent.ClientChecks;
import dev.paxoskv.operator.dependent.MemberOptions;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.trial.BuildVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredFieldsTest {
    private static final Pattern FIELD = Pattern.compile("(?:^|; )spec[.](\\S+)");

    private static String warning(String version, Mode mode, String more) {
        PaxosKVCluster cluster = Serialization.unmarshal(
                "---\n{metadata: {name: demo}, spec: {version: " + version + ", " + more + "}}", PaxosKVCluster.class);
        TlsStage stage = mode == Mode.Disabled ? TlsStage.OFF : TlsStage.REQUIRED;
        return IgnoredFields.warning(cluster, mode, new MemberOptions(stage, ClientChecks.NONE, true).withGate())
                .orElse("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        SelfManaged | config: {request.timeout: 9s, memory-limit: 1Gi}          | ""
        SelfManaged | config: {timeout: 9s}                                     | config.timeout
        SelfManaged | config: {peer.addr: a, java-opts: b}                      | config.java-opts config.peer.addr
        SelfManaged | config: {tls-mode: optional}                              | config.tls-mode
        SelfManaged | config: {tls-min-version: TLS1.3}                         | ""
        SelfManaged | config: {login-required: 'false'}                         | config.login-required
        SelfManaged | config: {login-required: 'true'}                          | ""
        SelfManaged | config: {max-txn-ops: '1', max.txn.ops: '2'}              | config.max.txn.ops
        SelfManaged | config: {max-txn-ops: '1'}, jvmOptions: [-Dpaxoskv.max-txn-ops=2] | config.max-txn-ops
        SelfManaged | config: {max-txn-ops: '1'}, jvmOptions: [-Dpaxoskv.max-txn-ops=1, -Dmax-txn-ops=2] | ""
        Disabled    | config: {insecure: 'false'}                               | config.insecure
        Disabled    | config: {insecure: 'true', allowed.hosts: a}              | ""
        Disabled    | config: {allowed-hosts: a, allowed.hosts: b}              | config.allowed.hosts
        SelfManaged | podTemplate: {env: [{name: POD_NAME, value: a}]}          | podTemplate.env[POD_NAME]
        SelfManaged | podTemplate: {env: [{name: TZ, value: UTC}]}              | ""
        SelfManaged | tls: {secretName: s, issuerRef: {name: i}, hosts: [h]}    | tls.secretName tls.issuerRef
        CertManager | tls: {issuerRef: {name: i}, request: {}, hosts: [h]}      | ""
        Secret      | tls: {secretName: s, request: {}, hosts: [h]}             | tls.request tls.hosts
        Secret      | tls: {secretName: s, hosts: [], crlSecret: c}             | ""
        Disabled    | tls: {crlSecret: c, clientCaSecret: c, clusterDomain: d}  | tls.clusterDomain tls.clientCaSecret tls.crlSecret
        Secret      | tls: {clusterDomain: d}, bootstrap: {follow: {statefulSet: etcd, services: [etcd]}} | ""
        Disabled    | tls: {allowPlaintext: true, clientCertAuth: false}        | ""
        SelfManaged | service: {type: ClusterIP, loadBalancerSourceRanges: [r]} | service.loadBalancerSourceRanges
        SelfManaged | service: {type: LoadBalancer, loadBalancerClass: c}       | ""
        SelfManaged | networkPolicy: {enabled: false, clients: {}, egress: {}}  | networkPolicy.clients networkPolicy.egress
        SelfManaged | networkPolicy: {egress: {enabled: false, rules: [{}]}}    | networkPolicy.egress.rules
        SelfManaged | networkPolicy: {clients: {}, egress: {rules: [{}]}}       | ""
        SelfManaged | monitoring: {labels: {a: b}, interval: 5s}                | monitoring.labels monitoring.interval
        SelfManaged | monitoring: {serviceMonitor: false, interval: 30s}        | ""
        SelfManaged | monitoring: {serviceMonitor: true, labels: {a: b, app.kubernetes.io/name: c}} | monitoring.labels.app.kubernetes.io/name
        SelfManaged | replacement: {policy: Manual, after: 5m}                  | replacement.after
        SelfManaged | replacement: {policy: Manual, after: 30m}                 | ""
        SelfManaged | replacement: {policy: Auto, after: 5m}                    | ""
        """)
    void namesExactlyTheFieldsWithoutEffect(Mode mode, String spec, String fields) {
        assertThat(FIELD.matcher(warning(BuildVersion.VERSION, mode, spec))
                        .results()
                        .map(field -> field.group(1))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(fields);
    }

    @Test
    void saysWhatHappensToAnUnknownKey() {
        String config = "config: {request-timeuot: 9s}";
        assertThat(warning(BuildVersion.VERSION, Mode.SelfManaged, config))
                .isEqualTo("spec.config.request-timeuot is ignored, because it is not a setting"
                        + " (the nearest setting is request-timeout)");
        assertThat(warning("99.0.0", Mode.SelfManaged, config)).contains("is passed on unchecked");
        assertThat(warning(BuildVersion.VERSION, Mode.SelfManaged, "config: {quarkus.log.level: DEBUG}"))
                .contains("spec.podTemplate.env");
    }

    @Test
    void limitsTheLengthOfTheMessage() {
        String keys = IntStream.range(0, 100)
                .mapToObj(i -> "k".repeat(900) + i + ": x")
                .collect(Collectors.joining(", "));
        assertThat(warning(BuildVersion.VERSION, Mode.SelfManaged, "config: {" + keys + "}"))
                .endsWith("; and 90 more")
                .hasSizeLessThan(3000);
    }

    @Test
    void namesARemovedSettingOnceTheVersionLacksIt() {
        String config = "config: {storage.tail-slots: '7'}";
        assertThat(warning("0.5.0", Mode.SelfManaged, config)).isEmpty();
        assertThat(warning("0.6.0", Mode.SelfManaged, config))
                .isEqualTo(
                        "spec.config.storage.tail-slots is ignored, because spec.version does not have this setting");
    }
}
