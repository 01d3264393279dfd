package dev.paxoskv.operator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.operator.admin.Answers;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.dependent.Monitor;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the archiver of a cluster, and clusters that start from an archive. */
@Tag("ci")
class ArchiveScenarioTest {

    private static final String ONE = OperatorHarness.THREE.replace("replicas: 3", "replicas: 1");
    private static final String ARCHIVED = ONE + "archive: {destination: {claimName: archive}}\n";
    private static final Instant EARLIEST = Instant.parse("2020-01-01T00:00:00Z");

    private final OperatorHarness<SimulatedNodes> world = OperatorHarness.simulated();

    /** Only {@link SimulatedNodes} gets this address. */
    private final ArchiverPods archiver = new ArchiverPods(world, _ -> "127.0.0.9");

    @AfterEach
    void stop() {
        world.close();
    }

    private void until(String status, String reason) {
        archiver.until("the reason " + reason, () -> world.has("Archived", status, reason));
    }

    /** Lets the archiver report a window that does not become old on a slow machine, and returns its end. */
    private Instant catchUp() {
        archiver.until("a pod of the archiver", () -> archiver.runs() && world.isStable(1));
        Instant latest = world.clock.instant().plus(Duration.ofHours(1));
        world.nodes.archiver = Answers.archive(clusterId(), EARLIEST, latest, 0, 99, null);
        until("True", "UpToDate");
        return latest;
    }

    private String clusterId() {
        return Objects.requireNonNull(world.resource().getStatus().clusterId());
    }

    private @Nullable ArchiveStatus window() {
        return world.resource().getStatus().archive();
    }

    private String message() {
        return world.condition("Archived").orElseThrow().getMessage();
    }

    private Service service() {
        return world.client
                .services()
                .inNamespace(world.namespace)
                .withName("demo-archiver")
                .get();
    }

    private NetworkPolicy policy(String name) {
        return world.client
                .network()
                .v1()
                .networkPolicies()
                .inNamespace(world.namespace)
                .withName(name)
                .get();
    }

    @Test
    void addsAndRemovesArchiverWithoutRestartingMembers() {
        world.apply(ONE);
        world.until("a member", () -> world.isStable(1));
        List<String> members = world.podUids();
        assertThat(world.requests.asked).noneMatch(request -> request.endsWith("/deployments"));

        world.patch("""
            {"spec":{"archive":{"retention":"30d","snapshotInterval":"1h",
              "destination":{"s3":{"bucket":"safe","credentialsSecret":"keys"},"directory":"demo"}}}}
            """);
        Instant latest = catchUp();
        assertThat(window())
                .isEqualTo(new ArchiveStatus(
                        "s3://safe/demo", clusterId(), EARLIEST.toString(), latest.toString(), 0, 99));
        assertThat(world.latestRestorable()).hasValue((double) latest.getEpochSecond());
        checkPod(archiver.pod());

        world.patch("{\"spec\":{\"archive\":null}}");
        archiver.until(
                "no archiver",
                () -> world.condition("Archived").isEmpty() && service() == null && policy("demo-archiver") == null);
        assertThat(archiver.deployment()).isNull();
        assertThat(cronJob()).isNull();
        assertThat(window()).isNull();
        assertThat(world.latestRestorable()).isEmpty();
        assertThat(archiver.created).isOne();
        assertThat(world.podUids()).isEqualTo(members);
    }

    private void checkPod(Pod pod) {
        Container container = pod.getSpec().getContainers().getFirst();
        assertThat(container.getArgs())
                .startsWith("archive", "run", "s3://safe/demo")
                .containsSequence("--endpoints", "https://demo.$(POD_NAMESPACE).svc:4000")
                .containsSequence("--retention", "30d", "--snapshot-interval", "1h")
                .containsSequence("--cert", "/etc/paxoskv/tls/tls.crt");
        assertThat(container.getEnvFrom().getFirst().getSecretRef().getName()).isEqualTo("keys");
        assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
        assertThat(pod.getSpec().getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSpec().getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getMetadata().getLabels())
                .as("the Services and the disruption budget of the members must not select it")
                .doesNotContainKey("paxoskv.dev/cluster")
                .containsAllEntriesOf(service().getSpec().getSelector())
                .containsAllEntriesOf(
                        policy("demo-archiver").getSpec().getPodSelector().getMatchLabels())
                .containsAllEntriesOf(policy("demo-peers")
                        .getSpec()
                        .getIngress()
                        .get(2)
                        .getFrom()
                        .getFirst()
                        .getPodSelector()
                        .getMatchLabels());
    }

    private CronJob cronJob() {
        return world.client
                .batch()
                .v1()
                .cronjobs()
                .inNamespace(world.namespace)
                .withName("demo-verify")
                .get();
    }

    private String strategy() {
        return Objects.requireNonNull(archiver.deployment())
                .getSpec()
                .getStrategy()
                .getType();
    }

    private String image() {
        return archiver.pod().getSpec().getContainers().getFirst().getImage();
    }

    @Test
    void takesNewVersionAfterTheMembers() {
        world.apply(ARCHIVED + "updateStrategy: {type: Manual}\n");
        Instant _ = catchUp();
        world.patch("{\"spec\":{\"version\":\"1.0.1\",\"archive\":{\"retention\":\"9d\"}}}");
        archiver.until("the new retention", () -> arguments().contains("9d"));
        assertThat(image()).endsWith(":1.0.0");
        world.patch("{\"spec\":{\"updateStrategy\":null}}");
        archiver.until("the new version", () -> image().endsWith(":1.0.1"));
    }

    @Test
    void overlapsPodsOnlyForBucketAndReportsStuckSuccessor() {
        world.apply(ONE + "archive: {destination: {s3: {bucket: safe}}}\n");
        Instant _ = catchUp();
        assertThat(strategy()).isEqualTo("RollingUpdate");
        assertThat(archiver.pod().getSpec().getTolerations())
                .extracting(Toleration::getTolerationSeconds)
                .containsExactly(20L, 20L);

        Instant first = Instant.parse(archiver.pod().getMetadata().getCreationTimestamp());
        archiver.until("a later creation time", () -> Instant.now().isAfter(first.plusSeconds(1)));
        Pod _ = world.client.resource(another("successor").build()).create();
        world.clock.advance(Duration.ofMinutes(3));
        until("True", "UpToDateWithErrors");
        assertThat(message()).contains("its update is stuck: the pod successor");

        world.patch("{\"spec\":{\"archive\":{\"destination\":{\"s3\":null,\"claimName\":\"archive\"}}}}");
        archiver.until("one pod at a time", () -> strategy().equals("Recreate"));
    }

    private PodBuilder another(String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(world.namespace)
                .withLabels(archiver.pod().getMetadata().getLabels())
                .withAnnotations(archiver.pod().getMetadata().getAnnotations())
                .endMetadata()
                .withSpec(archiver.pod().getSpec());
    }

    @Test
    void verifiesBesideArchiverAndNamesPodThatHoldsTheVolume() {
        world.apply(ARCHIVED);
        Instant _ = catchUp();
        Pod lost = world.client
                .resource(another("lost")
                        .editMetadata()
                        .withFinalizers("example.org/node")
                        .endMetadata()
                        .editSpec()
                        .withNodeName("worker-2")
                        .endSpec()
                        .build())
                .create();
        archiver.until(
                "an affinity",
                () -> cronJob()
                                .getSpec()
                                .getJobTemplate()
                                .getSpec()
                                .getTemplate()
                                .getSpec()
                                .getAffinity()
                        != null);
        var _ = world.client.resource(lost).delete();
        world.nodes.archiver = null;
        world.clock.advance(Duration.ofMinutes(1));
        archiver.until("the pod", () -> message().contains("the pod lost does not stop"));
        assertThat(message()).contains("kubectl taint node worker-2");
        assertThat(world.has("Archived", "False", "ArchiverDown")).isTrue();
    }

    @Test
    void reportsLatestVerificationOfCurrentArchive() {
        world.apply(
                ARCHIVED.replace("claimName: archive", "s3: {bucket: safe}") + "resources: {limits: {memory: 3Gi}}\n");
        Instant _ = catchUp();
        assertThat(cronJob().getSpec().getSuspend()).isTrue();
        assertThat(world.condition("ArchiveVerified")).isEmpty();

        world.patch("{\"spec\":{\"archive\":{\"verification\":{\"schedule\":\"0 3 1 1 *\"}}}}");
        archiver.until("the schedule", () -> world.has("ArchiveVerified", "Unknown", "NotVerifiedYet"));
        assertThat(cronJob().getSpec().getSuspend()).isFalse();

        world.jobs.failure = "the archive is damaged";
        verify("run-1", "False", "VerificationFailed");
        assertThat(world.condition("ArchiveVerified").orElseThrow().getMessage())
                .contains("run-1", "is damaged");
        world.jobs.failure = "";
        verify("run-2", "True", "Verified");
        Container container = world.jobs.pods.getLast().getContainers().getFirst();
        assertThat(container.getArgs())
                .containsExactly("archive", "verify", "s3://safe", "--from-cluster", clusterId());
        assertThat(container.getResources().getLimits()).containsEntry("memory", new Quantity("6Gi"));

        world.patch("{\"spec\":{\"archive\":{\"destination\":{\"directory\":\"other\"}}}}");
        archiver.until("no result", () -> world.has("ArchiveVerified", "Unknown", "NotVerifiedYet"));
    }

    private void verify(String job, String status, String reason) {
        var template = cronJob().getSpec().getJobTemplate();
        world.client
                .resource(new JobBuilder()
                        .withNewMetadataLike(template.getMetadata())
                        .withName(job)
                        .withNamespace(world.namespace)
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .build())
                .create();
        archiver.until(reason, () -> world.has("ArchiveVerified", status, reason));
    }

    @Test
    void keepsLastWindowWhileArchiverIsDown() {
        world.apply(ARCHIVED);
        Instant latest = catchUp();
        ArchiveStatus known = window();

        world.nodes.archiver = null;
        archiver.report(new PodStatusBuilder(archiver.pod().getStatus())
                .addNewContainerStatus()
                .withName("archiver")
                .withNewState()
                .withNewWaiting("secret \"keys\" not found", "CreateContainerConfigError")
                .endState()
                .endContainerStatus()
                .build());
        archiver.until("the cause", () -> message().contains("secret \"keys\" not found"));
        assertThat(world.has("Archived", "False", "ArchiverDown")).isTrue();
        assertThat(window()).isEqualTo(known);
        assertThat(world.latestRestorable()).hasValue((double) latest.getEpochSecond());
        assertThat(world.events("ArchiverDown")).isNotEmpty();
        assertThat(world.isStable(1)).isTrue();

        world.patch("{\"spec\":{\"archive\":{\"destination\":{\"directory\":\"other\"}}}}");
        archiver.until("no window for the new location", () -> window() == null);
    }

    @Tag("full")
    @Test
    void stopsArchiverDuringHibernationButNotWhilePaused() {
        world.apply(ARCHIVED);
        Instant _ = catchUp();
        world.patch("{\"spec\":{\"hibernate\":true}}");
        until("False", "Hibernating");
        assertThat(world.podUids()).isEmpty();
        assertThat(window()).isNotNull();
        assertThat(world.latestRestorable()).as("no alert").isEmpty();
        world.patch("{\"spec\":{\"hibernate\":false}}");
        until("True", "UpToDate");

        world.patch("{\"metadata\":{\"annotations\":{\"paxoskv.dev/paused\":\"true\"}},\"spec\":{\"archive\":null}}");
        archiver.until("the pause", () -> world.has("Paused", "True", "PausedByAnnotation"));
        assertThat(archiver.deployment()).isNotNull();
        world.patch("{\"metadata\":{\"annotations\":{\"paxoskv.dev/paused\":null}}}");
        archiver.until("no archiver", () -> archiver.deployment() == null);
    }

    @Tag("full")
    @Test
    void restartsArchiverForTlsAndForNewCertificates() {
        world.apply(ARCHIVED + "tls: {mode: Disabled}\n");
        Instant _ = catchUp();
        assertThat(arguments())
                .contains("http://demo.$(POD_NAMESPACE).svc:4000")
                .doesNotContain("--cert");
        world.patch("{\"spec\":{\"tls\":{\"mode\":\"SelfManaged\"}}}");
        archiver.until(
                "TLS",
                () -> world.has("Encrypted", "True", "Required")
                        && world.isStable(1)
                        && arguments().contains("--cert"));

        int before = archiver.created;
        var _ = world.client
                .secrets()
                .inNamespace(world.namespace)
                .withName("demo-root-tls")
                .delete();
        archiver.until("a pod with the new certificate", () -> archiver.created > before);
    }

    private List<String> arguments() {
        return archiver.pod().getSpec().getContainers().getFirst().getArgs();
    }

    @Tag("full")
    @Test
    void reportsMissingPermissionAndManagesMembers() {
        assumeTrue(world.mock != null, "only the mock rejects requests");
        Objects.requireNonNull(world.mock).reject("GET .*/deployments/.*", "deployments.apps is forbidden", "");
        world.apply(ARCHIVED);
        world.until("a member", () -> world.isStable(1) && world.has("Archived", "False", "ArchiverRejected"));
        assertThat(message()).contains("forbidden");
        assertThat(world.latestRestorable())
                .as("the alert also fires for an archive that never started")
                .isPresent();
    }

    @Test
    void scrapesArchiverWithoutCountingItAsMember() {
        assumeTrue(world.mock != null, "a test cannot install the Prometheus operator in a real API server");
        world.apply(ARCHIVED + "monitoring: {serviceMonitor: true}\n");
        world.until("the ServiceMonitor", () -> world.has("Monitored", "True", "ServiceMonitorApplied"));
        GenericKubernetesResource monitor = world.client
                .genericKubernetesResources(Monitor.TYPE)
                .inNamespace(world.namespace)
                .withName("demo")
                .get();
        assertThat(monitor.<List<String>>get("spec", "selector", "matchExpressions", 0, "values"))
                .containsExactly("peers", service().getMetadata().getLabels().get("paxoskv.dev/service"));
        assertThat(monitor.<String>get("spec", "endpoints", 1, "port"))
                .isEqualTo(service().getSpec().getPorts().getFirst().getName());
        assertThat(monitor.<String>get("spec", "endpoints", 1, "relabelings", 0, "action"))
                .isEqualTo("labeldrop");
    }

    @Test
    void restoresOneMemberFromArchiveAndLetsOthersCopyIt() {
        world.apply(OperatorHarness.THREE + """
            bootstrap:
              archive:
                source: {s3: {bucket: safe, credentialsSecret: keys}, directory: old}
                clusterId: 00000000000000c1
                time: "2026-01-31T10:41:00Z"
            """);
        world.until("three members", () -> world.isStable(3));
        assertThat(world.nodes.formed).isOne();
        assertThat(world.jobs.commands).hasSize(1);
        assertThat(world.jobs.commands.getFirst())
                .startsWith("archive", "restore", "s3://safe/old")
                .containsSequence("--from-cluster", "00000000000000c1", "--to", "2026-01-31T10:41:00Z")
                .containsSequence("--cluster-id", clusterId());
        assertThat(world.client
                        .configMaps()
                        .inNamespace(world.namespace)
                        .withName("demo-formed")
                        .get()
                        .getData())
                .containsEntry("restoredFrom", "s3://safe/old at 2026-01-31T10:41:00Z");
    }
}
