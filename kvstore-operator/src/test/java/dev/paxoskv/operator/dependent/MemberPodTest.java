package dev.paxoskv.operator.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the pod template of the members. */
class MemberPodTest {

    private static final PodDefaults PLAIN = new PodDefaults("example.org/paxoskv", false);

    private static PodSpec pod(String more, PodDefaults defaults) {
        return pod(more, defaults, TlsStage.OFF);
    }

    private static PodSpec pod(String more, PodDefaults defaults, TlsStage tls) {
        return template(more, defaults, new MemberOptions(tls, ClientChecks.NONE, true))
                .getSpec();
    }

    private static PodTemplateSpec template(String more, PodDefaults defaults, MemberOptions options) {
        PaxosKVCluster cluster = Serialization.unmarshal("""
            apiVersion: paxoskv.dev/v1alpha1
            kind: PaxosKVCluster
            metadata: {name: demo, namespace: shop}
            spec:
              version: 1.0.0
              storage: {size: 1Gi}
            """ + more.indent(2), PaxosKVCluster.class);
        return new MemberPod(cluster, defaults, options).template();
    }

    @Test
    void variantChangesOnlyTheTag() {
        PodSpec usual = pod("", PLAIN);
        assertThat(pod("image: {variant: JVM}", PLAIN)).isEqualTo(usual);

        usual.getContainers().getFirst().setImage("example.org/paxoskv:1.0.0-native");
        assertThat(pod("image: {variant: Native}", PLAIN)).isEqualTo(usual);

        String digest = "sha256:" + "a".repeat(64);
        PodSpec pinned = pod("image: {variant: Native, digest: '" + digest + "'}", PLAIN);
        assertThat(pinned.getContainers().getFirst().getImage()).isEqualTo("example.org/paxoskv@" + digest);
    }

    @Test
    void usesUserOfImageUnlessKubernetesAssignsOne() {
        PodSecurityContext plain = pod("", PLAIN).getSecurityContext();
        assertThat(plain.getRunAsUser()).isEqualTo(10_001);
        assertThat(plain.getFsGroup()).isEqualTo(10_001);
        PodSecurityContext assigned =
                pod("", new PodDefaults("example.org/paxoskv", true)).getSecurityContext();
        assertThat(assigned.getRunAsUser()).isNull();
        assertThat(assigned.getRunAsGroup()).isNull();
        assertThat(assigned.getFsGroup()).isNull();
        assertThat(assigned.getRunAsNonRoot()).isTrue();
    }

    @Test
    void customSecurityContextKeepsOtherRestrictions() {
        PodSecurityContext given =
                pod("podTemplate: {securityContext: {runAsUser: 2000}}", PLAIN).getSecurityContext();
        assertThat(given.getRunAsUser()).isEqualTo(2000);
        assertThat(given.getRunAsGroup()).isNull();
        assertThat(given.getFsGroup()).isEqualTo(2000);
        assertThat(pod("podTemplate: {securityContext: {runAsUser: 2000, runAsGroup: 3000}}", PLAIN)
                        .getSecurityContext()
                        .getFsGroup())
                .isEqualTo(3000);
        assertThat(given.getRunAsNonRoot()).isTrue();
        assertThat(given.getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
    }

    @Test
    void omittedFieldsOfSecurityContextKeepTheirDefaults() {
        for (PodDefaults defaults : List.of(PLAIN, new PodDefaults("example.org/paxoskv", true))) {
            assertThat(pod("podTemplate: {securityContext: {seccompProfile: {type: RuntimeDefault}}}", defaults)
                            .getSecurityContext())
                    .isEqualTo(pod("", defaults).getSecurityContext());
            assertThat(pod("podTemplate: {securityContext: {fsGroup: 7}}", defaults)
                            .getSecurityContext()
                            .getFsGroup())
                    .isEqualTo(7);
        }
    }

    /** A pod that is restored into another namespace must not pass for its original. */
    @Test
    void namesNoNamespace() {
        for (TlsStage tls : TlsStage.values()) {
            assertThat(Serialization.asJson(pod("", PLAIN, tls)))
                    .doesNotContain("shop")
                    .containsSubsequence("metadata.namespace", "$(POD_NAME).demo-peers.$(POD_NAMESPACE).svc:3000");
        }
    }

    @Test
    void setsEachVariableOnce() {
        String env = "podTemplate: {env: [%s{name: TEAM, value: a}]}";
        PodSpec pod = pod(env.formatted("{name: POD_NAMESPACE, value: shop}, {name: POD_NAME, value: x}, "), PLAIN);
        assertThat(pod).isEqualTo(pod(env.formatted(""), PLAIN));
        assertThat(variable(pod, "TEAM")).containsExactly("a");
    }

    @Test
    void setsInsecureOnlyWithoutTls() {
        for (TlsStage tls : TlsStage.values()) {
            assertThat(pod("", PLAIN, tls).getContainers().getFirst().getEnv().stream()
                            .anyMatch(variable -> variable.getName().equals("PAXOSKV_INSECURE")))
                    .isEqualTo(tls == TlsStage.OFF);
        }
    }

    @Test
    void appliesSettingsOfPodTemplate() {
        PodSpec pod = pod("""
            podTemplate:
              terminationGracePeriodSeconds: 90
              containerSecurityContext: {runAsUser: 2000}
              probes: {readiness: {periodSeconds: 7}, liveness: {failureThreshold: 9}}
              initContainers: [{name: prepare, image: "example.org/tools:1"}]
              sidecars: [{name: logs, image: "example.org/logs:1", ports: [{containerPort: 9000}]}]
            """, PLAIN);
        assertThat(pod.getTerminationGracePeriodSeconds()).isEqualTo(90);
        assertThat(pod.getInitContainers()).extracting(Container::getName).containsExactly("prepare");
        assertThat(pod.getContainers()).extracting(Container::getName).containsExactly("paxoskv", "logs");
        assertThat(pod.getContainers().getLast().getPorts().getFirst().getContainerPort())
                .isEqualTo(9000);
        Container member = pod.getContainers().getFirst();
        assertThat(member.getSecurityContext().getRunAsUser()).isEqualTo(2000);
        assertThat(member.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
        assertThat(member.getReadinessProbe().getPeriodSeconds()).isEqualTo(7);
        assertThat(member.getReadinessProbe().getFailureThreshold()).isEqualTo(2);
        assertThat(member.getLivenessProbe().getFailureThreshold()).isEqualTo(9);
    }

    @Test
    void givenTimesSelectTheHttpProbeAtTheStart() {
        assertThat(pod("", PLAIN).getContainers().getFirst().getStartupProbe()).isEqualTo(StartupProbe.build());
        Container member = pod("podTemplate: {probes: {startup: {failureThreshold: 500}}}", PLAIN)
                .getContainers()
                .getFirst();
        assertThat(member.getStartupProbe().getHttpGet().getPath()).isEqualTo("/q/health/live");
        assertThat(member.getStartupProbe().getPeriodSeconds()).isEqualTo(5);
    }

    /** Zones are only a preference, so that a cluster can start in a single zone. */
    @Test
    void membersPreferDifferentZones() {
        assertThat(pod("", PLAIN).getTopologySpreadConstraints())
                .singleElement()
                .satisfies(spread -> {
                    assertThat(spread.getTopologyKey()).isEqualTo("topology.kubernetes.io/zone");
                    assertThat(spread.getWhenUnsatisfiable()).isEqualTo("ScheduleAnyway");
                });
        assertThat(pod("podTemplate: {topologySpreadConstraints: []}", PLAIN).getTopologySpreadConstraints())
                .isEmpty();
    }

    private static List<String> variable(PodSpec pod, String name) {
        return pod.getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .map(EnvVar::getValue)
                .toList();
    }

    @Test
    void mountsTokenOnlyToReadKeysOfKubernetes() {
        String issuer = "config: {service-account.issuer: 'https://issuer.example.org'";
        assertThat(pod("", PLAIN).getAutomountServiceAccountToken()).isFalse();
        assertThat(pod(issuer + "}", PLAIN).getAutomountServiceAccountToken()).isTrue();
        assertThat(pod(issuer + ", service-account.keys: /etc/keys/jwks.json}", PLAIN)
                        .getAutomountServiceAccountToken())
                .isFalse();
    }

    @Test
    void allowsShortNameOfServiceWithoutTls() {
        assertThat(variable(pod("", PLAIN), "PAXOSKV_ALLOWED_HOSTS")).containsExactly("demo.$(POD_NAMESPACE)");
        assertThat(variable(pod("config: {allowed-hosts: kv.example.org}", PLAIN), "PAXOSKV_ALLOWED_HOSTS"))
                .containsExactly("kv.example.org,demo.$(POD_NAMESPACE)");
        assertThat(variable(pod("", PLAIN, TlsStage.REQUIRED), "PAXOSKV_ALLOWED_HOSTS"))
                .isEmpty();
    }

    @Test
    void aCopyOfEtcdAnswersToAnyNameUnlessTheSpecListsNames() {
        String follow = "bootstrap: {follow: {statefulSet: etcd, services: [etcd]}}\n";
        String inVariable = "podTemplate: {env: [{name: PAXOSKV_ALLOWED_HOSTS, value: b.example.org}]}";

        assertThat(allowedHosts(follow)).containsExactly("*");
        assertThat(allowedHosts(follow + "config: {allowed-hosts: a.example.org}"))
                .containsExactly("a.example.org");
        assertThat(allowedHosts(follow + inVariable)).containsExactly("b.example.org");
    }

    @Test
    void aCopyOfEtcdLimitsTheNamesForRestInPlainText() {
        String follow = "bootstrap: {follow: {statefulSet: etcd, services: [etcd]}}\n";
        String hosts = "PAXOSKV_REST_ALLOWED_HOSTS";
        String own = "podTemplate: {env: [{name: " + hosts + ", value: a.example.org}]}";

        assertThat(variable(pod(follow, PLAIN, TlsStage.OPTIONAL), hosts)).containsExactly("demo.$(POD_NAMESPACE)");
        assertThat(variable(pod(follow + own, PLAIN, TlsStage.OPTIONAL), hosts)).containsExactly("a.example.org");
        assertThat(variable(pod(follow + "config: {allowed-hosts: '*'}", PLAIN, TlsStage.OPTIONAL), hosts))
                .isEmpty();
        assertThat(variable(pod(follow, PLAIN, TlsStage.REQUIRED), hosts)).isEmpty();
    }

    @Test
    void membersWithoutTheGateServeWithoutALoginUnlessTheSpecRequiresOne() {
        MemberOptions open = new MemberOptions(TlsStage.REQUIRED, ClientChecks.NONE, true);

        assertThat(loginRequired("", open.withGate())).containsExactly("true");
        assertThat(loginRequired("", open)).containsExactly("false");
        assertThat(loginRequired("config: {login-required: 'true'}", open)).containsExactly("true");
        assertThat(loginRequired("podTemplate: {env: [{name: PAXOSKV_LOGIN_REQUIRED, value: 'true'}]}", open))
                .containsExactly("true");
        assertThat(loginRequired("config: {login.root-password-file: /etc/root}", open))
                .isEmpty();
    }

    private static List<String> loginRequired(String more, MemberOptions options) {
        return variable(template(more, PLAIN, options).getSpec(), "PAXOSKV_LOGIN_REQUIRED");
    }

    private static List<String> allowedHosts(String more) {
        return variable(pod(more, PLAIN, TlsStage.REQUIRED), "PAXOSKV_ALLOWED_HOSTS");
    }

    private static String memory(String more, MemberOptions options) {
        PodTemplateSpec template = template(more, PLAIN, options);
        assertThat(MemberOptions.of(template.getMetadata())).isEqualTo(options);
        PodSpec pod = template.getSpec();
        return pod.getContainers().getFirst().getResources().getLimits().get("memory") + " "
                + variable(pod, "PAXOSKV_JAVA_OPTS").getFirst();
    }

    @Test
    void defaultLimitOfNewClustersHasRoomForCommands() {
        MemberOptions roomy = new MemberOptions(TlsStage.OFF, ClientChecks.NONE, true);
        assertThat(memory("", roomy)).isEqualTo("1536Mi -XX:MaxRAMPercentage=33.4");
        assertThat(memory("resources: {limits: {memory: 4Gi}}", roomy)).isEqualTo("4Gi -XX:MaxRAMPercentage=50");
        assertThat(memory("", new MemberOptions(TlsStage.OFF, ClientChecks.NONE, false)))
                .isEqualTo("1Gi -XX:MaxRAMPercentage=50");
    }

    /** Kubernetes then requests as much as the limit. */
    @Test
    void addsNoRequestsToGivenLimit() {
        PodSpec pod = pod("resources: {limits: {memory: 4Gi}}", PLAIN);
        assertThat(pod.getContainers().getFirst().getResources().getRequests()).isNullOrEmpty();
    }

    private static List<String> clientChecks(TlsStage tls, ClientChecks checks) {
        MemberOptions options = new MemberOptions(tls, checks, true);
        PodTemplateSpec template = template("", PLAIN, options);
        assertThat(MemberOptions.of(template.getMetadata())).isEqualTo(options);
        return Stream.of("CLIENT_CA_FILE", "CLIENT_CERT_AUTH", "CRL_FILE")
                .flatMap(name -> variable(template.getSpec(), "PAXOSKV_TLS_" + name).stream())
                .toList();
    }

    @Test
    void checksClientsAsFarAsStageOfTlsPermits() {
        ClientChecks all = new ClientChecks(true, true, true);
        assertThat(clientChecks(TlsStage.REQUIRED, all))
                .containsExactly("/etc/paxoskv/tls/client-ca.crt", "true", "/etc/paxoskv/tls/ca.crl");
        assertThat(clientChecks(TlsStage.OPTIONAL, all))
                .containsExactly("/etc/paxoskv/tls/client-ca.crt", "/etc/paxoskv/tls/ca.crl");
        assertThat(clientChecks(TlsStage.OFF, all)).isEmpty();
        assertThat(clientChecks(TlsStage.REQUIRED, ClientChecks.NONE)).isEmpty();
    }

    @Test
    void requiredSpreadingBindsOnlyThePodItself() {
        PodSpec usual = pod("", PLAIN);
        PodSpec zones = pod("spread: Zones", PLAIN);

        assertThat(pod("spread: Preferred\nleaderZones: [a]", PLAIN)).isEqualTo(usual);
        assertThat(zones.getAffinity()).isEqualTo(usual.getAffinity());
        assertThat(zones.getTopologySpreadConstraints())
                .map(each -> each.getTopologyKey() + " " + each.getWhenUnsatisfiable())
                .containsExactly("topology.kubernetes.io/zone DoNotSchedule");
        assertThat(pod("spread: Hosts", PLAIN).getTopologySpreadConstraints())
                .map(each -> each.getTopologyKey() + " " + each.getWhenUnsatisfiable())
                .containsExactly("topology.kubernetes.io/zone ScheduleAnyway", "kubernetes.io/hostname DoNotSchedule");
    }

    /** Some commands ask each endpoint. They fall back to localhost if the only one is the address of the member. */
    @Test
    void commandsHaveTheOwnMemberAsOnlyEndpoint() {
        MemberOptions options = new MemberOptions(TlsStage.REQUIRED, ClientChecks.NONE, true);
        PodSpec pod = template("", PLAIN, options).getSpec();
        String own = "$(POD_NAME).demo-peers.$(POD_NAMESPACE).svc:4000";
        assertThat(variable(pod, "PAXOSKV_HTTP_ADDR")).containsExactly(own);
        assertThat(variable(pod, "PAXOSKV_ENDPOINTS")).containsExactly("https://" + own);
    }
}
