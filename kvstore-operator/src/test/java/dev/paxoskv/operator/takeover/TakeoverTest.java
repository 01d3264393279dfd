package dev.paxoskv.operator.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.job.FollowOptions;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.observe.SpecReading;
import dev.paxoskv.operator.takeover.TakeoverState.Reason;
import dev.paxoskv.operator.users.DefaultLogin;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a takeover reads from the objects of etcd, and how it changes them. */
@Tag("ci")
@EnableKubernetesMockClient(crud = true, https = false)
class TakeoverTest {
    private static final String OBJECTS = """
            apiVersion: paxoskv.dev/v1alpha1
            kind: PaxosKVCluster
            metadata: {name: demo, namespace: NS, uid: u1}
            spec:
              version: 1.0.0
              storage: {size: 1Gi}
              tls: {allowPlaintext: true}
              bootstrap: {follow: {statefulSet: etcd, services: [etcd, names], password: {name: etcd, key: root}}}
              cutover: {clusterId: c1, dryRun: false}
            status: {clusterId: c1}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: etcd, namespace: NS, annotations: {paxoskv.dev/successor: demo, of: set}}
            spec:
              replicas: 3
              serviceName: names
              podManagementPolicy: Parallel
              persistentVolumeClaimRetentionPolicy: {whenScaled: Retain}
              selector: {matchLabels: {app: etcd}}
              template: {metadata: {labels: {app: etcd}}, spec: {containers: [{name: etcd, readinessProbe: {}}]}}
              volumeClaimTemplates: [{metadata: {name: data}}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: etcd, namespace: NS, annotations: {paxoskv.dev/successor: demo, of: service}}
            spec: {clusterIP: 10.0.0.1, selector: {app: etcd}, ports: [{port: 2379}, {port: 2380}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: names, namespace: NS, annotations: {paxoskv.dev/successor: demo}}
            spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: etcd}}
            """;

    @SuppressWarnings("NullAway") // the extension sets it
    static KubernetesClient client;

    private final String namespace = UUID.randomUUID().toString();
    private PaxosKVCluster cluster = new PaxosKVCluster();
    private boolean paused;
    private long lagMillis;
    private String failure = "";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            demo, of: set        | other                 | annotate --overwrite statefulset/etcd
            demo, of: service    | other                 | annotate --overwrite service/etcd
            Retain               | Delete                | delete its volumes
            Addresses: true      | Addresses: false      | publishNotReadyAddresses
            10.0.0.1             | None                  | needs a cluster IP
            etcd}, ports         | web}, ports           | does not select
            2379                 | 80                    | no port 2379
            {port: 2379}         | {port: 2379, targetPort: 80} | use the pods' port 80
            allowPlaintext: true | allowPlaintext: false | allowPlaintext
            statefulSet: etcd    | statefulSet: typo     | no StatefulSet typo
            c1, dryRun           | c2, dryRun            | is not c1
            """)
    void beginsNoCutoverDespiteAnObstacle(String from, String to, String obstacle) {
        create(OBJECTS.replace(from, to));

        assertThat(run("following").text()).contains(obstacle);
        assertThat(jobs()).containsExactly("demo-follower");
    }

    @Test
    void beginsTheCutoverOnlyWhenTheCopyIsCurrent() {
        create(OBJECTS);
        lagMillis = 1001;
        assertThat(run("following").text()).contains("behind etcd");
        assertThat(jobs()).containsExactly("demo-follower");
        lagMillis = 1000;
        assertThat(run("following").reason()).isEqualTo(Reason.Checking);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waivesTheCheckOfTheClientsOnlyOnRequest(boolean waives) {
        create(OBJECTS.replace("c1, dryRun", "c1, assumeClientsWork: " + waives + ", dryRun"));
        assertThat(run("following").reason()).isEqualTo(Reason.Checking);
        String jobs = Serialization.asJson(
                client.batch().v1().jobs().inNamespace(namespace).list());
        assertThat(jobs.contains("--assume-clients-work")).isEqualTo(waives);
    }

    @Test
    void stopsEtcdAndStartsItAgainIfTheRequestIsWithdrawn() {
        create(OBJECTS);
        assertThat(run("following").reason()).isEqualTo(Reason.Checking);
        paused = true;
        assertThat(run("sealed").reason()).isEqualTo(Reason.TakeoverBlocked);
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
        paused = false;
        assertThat(run("sealed").reason()).isEqualTo(Reason.StoppingEtcd);
        assertThat(set().getSpec().getReplicas()).isZero();
        assertThat(selectorOf("etcd")).containsOnlyKeys("app", EtcdObjects.MARK);
        assertThat(selectorOf("names"))
                .as("the job still needs the names of the pods")
                .containsOnlyKeys("app");

        cluster = Serialization.unmarshal(
                documents(OBJECTS.replaceAll("cutover:.*", "")).getFirst(), PaxosKVCluster.class);

        assertThat(run("sealed").reason()).isEqualTo(Reason.Aborting);
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
        assertThat(selectorOf("etcd")).isEqualTo(Map.of("app", "etcd"));
        assertThat(jobs()).containsExactlyInAnyOrder("demo-follower", "demo-abort");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Parallel                   | OrderedReady
            readinessProbe: {}         | lifecycle: {preStop: {}}
            [{metadata: {name: data}}] | []
            readinessProbe: {}         | env: [{name: ETCD_DISASTER_RECOVERY, value: "yes"}, {name: ETCD_INITIAL_CLUSTER, value: "a,b"}]
            """)
    void retiresAnEtcdThatMightNotReturnAndWaitsForItsPods(String from, String to) {
        create(OBJECTS.replace(from, to));
        var pod = client.resource(new PodBuilder()
                .withNewMetadata()
                .withName("etcd-0")
                .withNamespace(namespace)
                .addToLabels("app", "etcd")
                .endMetadata()
                .withNewSpec()
                .withNodeName("lost")
                .endSpec()
                .build());
        pod.create();
        assertThat(run("following").status()).asString().contains("cannot be aborted");
        run("sealed");
        assertThat(EtcdObjects.isGated(set().getSpec().getTemplate().getSpec())).isTrue();
        assertThat(selectorOf("etcd")).containsKey(EtcdObjects.MARK);
        observeSet();
        assertThat(run("sealed").text()).contains("gone: etcd-0");

        pod.delete();

        assertThat(run("sealed").reason()).isEqualTo(Reason.GoingLive);
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .hasSize(2)
                .noneMatch(EtcdObjects::isHeadless)
                .allSatisfy(service -> {
                    assertThat(service.getSpec().getSelector()).isEqualTo(Names.selector("demo"));
                    assertThat(service.getSpec().getPorts())
                            .extracting(ServicePort::getPort)
                            .containsExactly(2379);
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value: "yes"                                          | a,b,c | false
            value: "TRUE"                                         | a;b   | false
            valueFrom: {configMapKeyRef: {name: c, key: k}}       | a,b,c | false
            value: "no"}, {name: ETCD_DISASTER_RECOVERY, value: "1" | a,b,c | false
            value: "yes"}, {name: ETCD_DISASTER_RECOVERY, value: "" | a,b,c | true
            value: "no"                                           | a,b,c | true
            value: "yes"                                          | a     | true
            """)
    void disasterRecoveryOfSeveralMembersHasNoWayBackEvenAfterTheStop(String value, String members, boolean returns) {
        create(withDisasterRecovery(value, members).replace("replicas: 3", "replicas: 0"));

        assertThat(EtcdObjects.read(client, EtcdAccess.of(cluster).orElseThrow())
                        .view()
                        .restartable())
                .isEqualTo(returns);
    }

    @Test
    void startsNoEtcdThatWouldDeleteItsData() {
        create(withDisasterRecovery("value: \"yes\"", "a,b,c"));
        run("following");
        run("sealed");
        cluster = Serialization.unmarshal(
                documents(OBJECTS.replaceAll("cutover:.*", "")).getFirst(), PaxosKVCluster.class);
        assertThat(run("following").text()).contains("first set ETCD_DISASTER_RECOVERY to no");

        editPod(pod -> pod.setSchedulingGates(List.of()));
        assertThat(run("following").text()).contains("would delete their data");
        assertThat(set().getSpec().getReplicas()).isZero();

        editPod(pod -> pod.getContainers().getFirst().getEnv().getFirst().setValue("no"));
        run("following");
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
    }

    @Test
    void aCopyThatMayBeAheadOfEtcdIsSavedFirstAndOutlivesItsDeletion() {
        create(OBJECTS.replaceAll("cutover:.*", ""));
        assertThat(new CutoverFinalizer(takeover("following")).holdDeletion()).isEmpty();

        failure = "etcd has gone back from revision 3 to 2";

        assertThat(run("following").text())
                .contains(failure, "first back up this cluster")
                .doesNotContain("delete");
        assertThat(new CutoverFinalizer(takeover("following")).holdDeletion())
                .get()
                .asString()
                .contains("writes that etcd has lost");
    }

    private static String withDisasterRecovery(String value, String members) {
        return OBJECTS.replace(
                "readinessProbe: {}",
                "env: [{name: ETCD_DISASTER_RECOVERY, %s}, {name: ETCD_INITIAL_CLUSTER, value: \"%s\"}]"
                        .formatted(value, members));
    }

    private void editPod(Consumer<PodSpec> change) {
        StatefulSet set = set();
        change.accept(set.getSpec().getTemplate().getSpec());
        client.resource(set).update();
    }

    @Test
    void movesTheServicesAsSoonAsAStoppedEtcdHasNoPods() {
        create(OBJECTS);
        run("following");
        assertThat(run("sealed").reason()).isEqualTo(Reason.StoppingEtcd);
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .noneMatch(service -> service.getSpec().getSelector().containsKey(Names.CLUSTER));
        observeSet();

        run("sealed");

        assertThat(EtcdObjects.isGated(set().getSpec().getTemplate().getSpec())).isTrue();
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .allMatch(service -> service.getSpec().getSelector().containsKey(Names.CLUSTER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "7000"})
    void reachesThePodsAtTheirOwnPortAndMovesEachPortThatLeadsThere(String target) {
        create(OBJECTS.replace("[etcd, names]", "[etcd]")
                .replace("readinessProbe: {}", "ports: [{name: client, containerPort: 7000}]")
                .replace("{port: 2379}", "{port: 2379, targetPort: " + target + "}, {port: 7000}"));
        assertThat(run("following").reason()).isEqualTo(Reason.Checking);
        assertThat(Serialization.asJson(
                        client.batch().v1().jobs().inNamespace(namespace).list()))
                .contains("etcd-0.names.$(POD_NAMESPACE).svc:7000", "//etcd.$(POD_NAMESPACE).svc:2379")
                .doesNotContain("names.$(POD_NAMESPACE).svc:2379");
        run("sealed");
        observeSet();

        run("sealed");

        assertThat(client.services()
                        .inNamespace(namespace)
                        .withName("etcd")
                        .require()
                        .getSpec()
                        .getPorts())
                .allMatch(port -> "grpc".equals(port.getTargetPort().getStrVal()))
                .extracting(ServicePort::getPort)
                .containsExactly(2379, 7000);
    }

    @ParameterizedTest
    @CsvSource({"Parallel, false, true", "OrderedReady, false, false", "OrderedReady, true, true"})
    void assumesTheFenceOnlyIfAJobOrTheUserVouchesForIt(String policy, boolean given, boolean assumed) {
        create(OBJECTS.replace("Parallel", policy).replace("dryRun: false", "assumeFenced: " + given));
        EtcdObjects etcd = EtcdObjects.read(client, EtcdAccess.of(cluster).orElseThrow());

        var job = new TakeoverJobs(etcd, new PodDefaults("paxoskv", false), 1).render(Task.PROMOTE);

        assertThat(Serialization.asJson(job).contains("--assume-fenced")).isEqualTo(assumed);
    }

    /** The author of a cluster chooses its image, so its members can claim any stage. */
    @ParameterizedTest
    @ValueSource(strings = {"live", "complete"})
    void changesNoObjectWithoutItsConsent(String phase) {
        create(OBJECTS.replace("successor: demo", "successor: other"));

        assertThat(run(phase).text()).contains("may not change");
        assertThat(set().getSpec().getReplicas()).isEqualTo(3);
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .allMatch(service -> service.getSpec().getSelector().containsKey("app"));
    }

    @Test
    void leavesTheUsersToEtcdUntilTheEnd() {
        String withUsers = documents(OBJECTS).getFirst().replace("version:", "auth: {}\n  version:");
        Function<String, PaxosKVCluster> withStatus =
                status -> Serialization.unmarshal(withUsers.replace("{clusterId: c1}", status), PaxosKVCluster.class);

        assertThat(DefaultLogin.isRequired(withStatus.apply("{}"), TlsSpec.Mode.SelfManaged))
                .isFalse();
        assertThat(SpecReading.check(withStatus.apply("{follow: {complete: false}}")))
                .asString()
                .contains("UsersFollowEtcd");
        assertThat(SpecReading.check(withStatus.apply("{follow: {complete: true}}")))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"other: demo, false, true", "other: demo, true, false", "successor: another, false, false"})
    void retiresAnEtcdThatIsInstalledAgainUnlessTheUserLetsGo(String annotation, boolean released, boolean retired) {
        create(OBJECTS);
        remember(run("complete"));
        client.resource(set()).delete();
        client.services().inNamespace(namespace).delete();
        documents(OBJECTS.replace("successor: demo", annotation).replace("Retain", "Delete")).stream()
                .skip(1)
                .forEach(object -> client.resource(object).create());
        cluster.getMetadata().getAnnotations().put(PaxosKVCluster.RELEASE_ETCD, "" + released);

        assertThat(run("complete").status()).extracting("guarded").isEqualTo(!released);

        assertThat(EtcdObjects.isGated(set().getSpec().getTemplate().getSpec())).isEqualTo(retired);
        assertThat(set().getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled())
                .isEqualTo(retired ? "Retain" : "Delete");
        assertThat(client.services().inNamespace(namespace).list().getItems())
                .hasSize(2)
                .allMatch(service -> service.getSpec().getSelector().containsKey(Names.CLUSTER) == retired);
    }

    @Test
    void guardsNoNameThatItNeverTookOver() {
        create(OBJECTS.replace("statefulSet: etcd", "statefulSet: future"));
        assertThat(run("complete").status()).extracting("complete", "guarded").containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web  | {ports: [{port: 2379}]}                                                       | true
            web  | {to: [{podSelector: {matchLabels: {app: etcd}}}]}                             | true
            web  | {to: [{podSelector: {matchExpressions: [{key: app, operator: Exists}]}}]}     | true
            web  | {ports: [{port: 2379}, {port: 5000, protocol: UDP}]}                          | true
            web  | {ports: [{port: 2379}]}, {ports: [{port: grpc}]}                              | false
            web  | {ports: [{port: 2000, endPort: 5000}]}                                        | false
            web  | {ports: [{port: 2379}], to: [{namespaceSelector: {matchLabels: {far: way}}}]} | false
            web  | {ports: [{port: 53}]}                                                         | false
            web  | {}                                                                            | false
            etcd | {ports: [{port: 2379}]}                                                       | false
            """)
    void waitsForAPolicyThatWouldCutOffClients(String app, String rules, boolean waits) {
        create(OBJECTS + """
                ---
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: strict, namespace: NS}
                spec: {podSelector: {matchLabels: {app: %s}}, policyTypes: [Egress], egress: [%s]}
                """.formatted(app, rules));

        assertThat(run("following").text()).contains(waits ? "NetworkPolicy strict" : "compares the stores");
    }

    @Test
    void namesFieldsInPlaceOfOptions() {
        assertThat(FollowOptions.asFields(
                        "check --source-cacert; give --source-metrics, or add --assume-no-clients; --other"))
                .isEqualTo("check spec.bootstrap.follow.ca; give spec.cutover.metricsPort; --other");
        assertThat(FollowOptions.asFields("add --assume-clients-work")).isEqualTo("add spec.cutover.assumeClientsWork");
    }

    private void remember(TakeoverState state) {
        cluster.setStatus(Serialization.unmarshal(
                "{\"clusterId\":\"c1\",\"follow\":" + Serialization.asJson(state.status()) + "}",
                PaxosKVClusterStatus.class));
    }

    private List<String> documents(String yaml) {
        return List.of(yaml.replace("NS", namespace).split("---\n", -1));
    }

    private void create(String yaml) {
        cluster = Serialization.unmarshal(documents(yaml).getFirst(), PaxosKVCluster.class);
        documents(yaml).stream()
                .skip(1)
                .forEach(object -> client.resource(object).create());
    }

    private TakeoverState run(String phase) {
        return takeover(phase).run();
    }

    private Takeover takeover(String phase) {
        int attempt = phase.equals("following") ? 0 : 1;
        var progress = new FollowProgress(
                phase.replace("complete", "live"),
                attempt,
                7L * attempt,
                false,
                phase.equals("live"),
                7,
                lagMillis,
                0,
                7,
                failure,
                List.of());
        return new Takeover(
                client,
                EtcdAccess.of(cluster).orElseThrow(),
                new Takeover.Members(() -> Optional.of(progress), true, paused),
                new PodDefaults("paxoskv", false),
                Instant.EPOCH,
                _ -> {});
    }

    /** As the controller does when it has acted on the latest change. */
    private void observeSet() {
        client.resource(set().edit()
                        .withNewStatus()
                        .withObservedGeneration(set().getMetadata().getGeneration())
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private Map<String, String> selectorOf(String service) {
        return client.services()
                .inNamespace(namespace)
                .withName(service)
                .require()
                .getSpec()
                .getSelector();
    }

    private StatefulSet set() {
        return client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName("etcd")
                .require();
    }

    private List<String> jobs() {
        return client.batch().v1().jobs().inNamespace(namespace).list().getItems().stream()
                .map(job -> job.getMetadata().getName())
                .toList();
    }
}
