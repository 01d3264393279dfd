package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.ArchiveSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.Access;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.job.PodImage;
import dev.paxoskv.operator.job.PodRestrictions;
import dev.paxoskv.operator.job.Runner;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategyBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Deployment that runs {@code paxoskv archive run} for a cluster.
 *
 * <p>It is no StatefulSet, which would not replace a pod on a lost Kubernetes node. Two archivers at once are harmless. It is
 * read by name, so that an operator without archives needs no access to Deployments.
 */
@Singleton
public final class Archiver {

    /** The name of the port with the metrics and the status. */
    static final String PORT = "metrics";

    private static final String COMPONENT = "archiver";

    /** Annotation of the pods: where they write. */
    static final String LOCATION = "paxoskv.dev/archive";

    /** Annotation of the pods: a digest of their certificates. The archiver reads them once, so a renewal restarts it. */
    private static final String CERTIFICATES = "paxoskv.dev/certificates";

    /** How long a new pod must run before the old one stops. One with a wrong option ends sooner. */
    private static final int PROVEN_SECONDS = 30;

    /** How long a pod stays on a lost node. In the default five minutes, the members may discard entries that it needs. */
    private static final long LOST_NODE_SECONDS = 20;

    private final KubernetesClient client;
    private final Applier applier;

    @Inject
    public Archiver(KubernetesClient client, Applier applier) {
        this.client = client;
        this.applier = applier;
    }

    /** Selects the pods of the archiver of a cluster. */
    static Map<String, String> selector(String cluster) {
        return CommandPod.selector(cluster, COMPONENT);
    }

    /** The archive that a pod or a template writes, as {@link SnapshotStore#describe} names it. */
    public static String location(ObjectMeta pod) {
        return pod.getAnnotations().getOrDefault(LOCATION, "");
    }

    /** The Deployment, if it exists and belongs to the cluster. */
    public Optional<Deployment> find(PaxosKVCluster cluster) {
        return Optional.ofNullable(client.apps()
                        .deployments()
                        .inNamespace(cluster.getMetadata().getNamespace())
                        .withName(Names.archiver(cluster.getMetadata().getName()))
                        .get())
                .filter(found -> Names.isOwned(found, cluster));
    }

    /** The pods, also those of earlier templates. */
    public List<Pod> pods(PaxosKVCluster cluster) {
        return client.pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabels(selector(cluster.getMetadata().getName()))
                .list()
                .getItems();
    }

    /**
     * Creates or changes the Deployment.
     *
     * @param certificates the certificates with which the archiver connects; null if it connects without TLS
     * @param stopped whether it has no pod
     * @throws ForeignObjectException if the name is taken
     */
    public void apply(
            PaxosKVCluster cluster,
            ArchiveSpec spec,
            PodDefaults defaults,
            @Nullable String certificates,
            boolean stopped) {
        Deployment old = find(cluster).orElse(null);
        Runner wanted = new MemberPod(cluster, defaults).runner();
        Runner runner = image(cluster, old).map(wanted::with).orElse(wanted);
        boolean _ = applier.apply(
                cluster, old, render(cluster, template(cluster, spec, runner, certificates), strategy(spec), stopped));
    }

    /** The archiver keeps its image until all ready members run another one. So a wrong version never reaches it. */
    private Optional<PodImage> image(PaxosKVCluster cluster, @Nullable Deployment old) {
        List<PodImage> proven = PodImage.ofReadyMembers(client, cluster);
        return Optional.ofNullable(old)
                .map(deployment -> PodImage.of(deployment.getSpec().getTemplate()))
                .filter(current -> proven.isEmpty() || proven.contains(current))
                .or(() -> proven.stream().findFirst());
    }

    /** With a volume that only one Kubernetes node can mount, a second pod might wait forever. */
    private static DeploymentStrategy strategy(ArchiveSpec spec) {
        return spec.destination().s3() == null
                ? new DeploymentStrategyBuilder().withType("Recreate").build()
                : new DeploymentStrategyBuilder()
                        .withType("RollingUpdate")
                        .withNewRollingUpdate()
                        .withMaxSurge(new IntOrString(1))
                        .withMaxUnavailable(new IntOrString(0))
                        .endRollingUpdate()
                        .build();
    }

    /** Kubernetes uses the first toleration that matches a taint, so those of the members come last. */
    private static List<Toleration> tolerations(Runner runner) {
        Stream<Toleration> brief = Stream.of("not-ready", "unreachable")
                .map(state -> new TolerationBuilder()
                        .withKey("node.kubernetes.io/" + state)
                        .withOperator("Exists")
                        .withEffect("NoExecute")
                        .withTolerationSeconds(LOST_NODE_SECONDS)
                        .build());
        return Stream.concat(brief, runner.tolerations().stream()).toList();
    }

    /** Deletes the Deployment and its pods. The archive stays. */
    public void delete(PaxosKVCluster cluster) {
        find(cluster)
                .ifPresent(found -> client.resource(found)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }

    private static Deployment render(
            PaxosKVCluster cluster, PodTemplateSpec template, DeploymentStrategy strategy, boolean stopped) {
        String name = cluster.getMetadata().getName();
        Deployment deployment = new DeploymentBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withReplicas(stopped ? 0 : 1)
                .withRevisionHistoryLimit(1)
                .withStrategy(strategy)
                .withMinReadySeconds(PROVEN_SECONDS)
                .withNewSelector()
                .withMatchLabels(selector(name))
                .endSelector()
                .withTemplate(template)
                .endSpec()
                .build();
        OwnedObject.complete(deployment, Names.archiver(name), cluster);
        return deployment;
    }

    private static PodTemplateSpec template(
            PaxosKVCluster cluster, ArchiveSpec spec, Runner runner, @Nullable String certificates) {
        String name = cluster.getMetadata().getName();
        SnapshotStore store = SnapshotStore.of(spec.destination());
        boolean tls = certificates != null;
        PodTemplateSpec template = new CommandPod(
                        COMPONENT,
                        name,
                        runner,
                        Objects.requireNonNullElseGet(spec.resources(), Archiver::defaultResources),
                        command(cluster, spec, store, tls),
                        store.mounts(),
                        tls ? store.access().withLogin(Names.rootTls(name)) : store.access())
                .template("Always");
        Map<String, String> annotations = new TreeMap<>(PodRestrictions.EVICTABLE);
        annotations.putAll(runner.annotations());
        annotations.put(LOCATION, store.describe(spec.destination().directory()));
        if (certificates != null) {
            annotations.put(CERTIFICATES, Applier.digestOf(certificates));
        }
        template.getMetadata().setAnnotations(annotations);
        template.getSpec().setTolerations(tolerations(runner));
        addPort(template.getSpec().getContainers().getFirst());
        return template;
    }

    private static List<String> command(PaxosKVCluster cluster, ArchiveSpec spec, SnapshotStore store, boolean tls) {
        List<String> command = new ArrayList<>(List.of(
                "archive",
                "run",
                store.location(spec.destination().directory()),
                "--endpoints",
                CommandPod.endpoint(cluster.getMetadata().getName(), tls),
                "--metrics-addr",
                "0.0.0.0:" + Names.ARCHIVER_PORT));
        if (spec.retention() != null) {
            command.addAll(List.of("--retention", spec.retention()));
        }
        if (spec.snapshotInterval() != null) {
            command.addAll(List.of("--snapshot-interval", spec.snapshotInterval()));
        }
        if (tls) {
            command.addAll(Access.LOGIN_OPTIONS);
        }
        return command;
    }

    /** There is no readiness probe: nothing routes to the pod, and the condition Archived says whether it works. */
    private static void addPort(Container container) {
        container.setPorts(List.of(new ContainerPortBuilder()
                .withName(PORT)
                .withContainerPort(Names.ARCHIVER_PORT)
                .withProtocol("TCP")
                .build()));
        container.setLivenessProbe(new ProbeBuilder()
                .withNewHttpGet()
                .withPath("/healthz")
                .withNewPort(PORT)
                .endHttpGet()
                .withInitialDelaySeconds(60)
                .withPeriodSeconds(20)
                .withTimeoutSeconds(10)
                .build());
    }

    private static ResourceRequirements defaultResources() {
        return new ResourceRequirementsBuilder()
                .withRequests(Map.of("cpu", new Quantity("100m"), "memory", new Quantity("512Mi")))
                .withLimits(Map.of("memory", new Quantity("512Mi")))
                .build();
    }
}
