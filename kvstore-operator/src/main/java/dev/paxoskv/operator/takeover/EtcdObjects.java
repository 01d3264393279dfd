package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.dependent.EtcdAccess;
import dev.paxoskv.operator.takeover.TakeoverObservation.Etcd;
import dev.paxoskv.operator.takeover.TakeoverObservation.Hold;
import dev.paxoskv.operator.takeover.TakeoverObservation.Moved;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSchedulingGate;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects of the followed etcd, as the API server has them now.
 *
 * @param pods those that run or may start
 * @param services those of the spec, and that of the StatefulSet, if they exist
 */
record EtcdObjects(EtcdAccess access, @Nullable StatefulSet set, List<Pod> pods, Map<String, Service> services) {
    /** Annotation that names the cluster that may change the object. The author of a cluster may lack that right. */
    static final String SUCCESSOR = "paxoskv.dev/successor";

    /**
     * Annotation of the StatefulSet: its size, and the attempt that stops it, such as {@code replicas=3,attempt=1}. Meanwhile,
     * the Services select a label with this name, which no pod has.
     */
    static final String MARK = "paxoskv.dev/stopped";

    /** Keeps new pods from being scheduled. Unlike the number of replicas, it survives when a manifest is applied again. */
    static final String GATE = "paxoskv.dev/taken-over";

    static final String TARGET_PORT = "grpc";

    /** With this variable, Bitnami's script deletes the data of a member that starts while no majority is healthy. */
    static final String DISASTER_RECOVERY = "ETCD_DISASTER_RECOVERY";

    private static final Pattern YES = Pattern.compile("(?i)1|yes|true");
    private static final Pattern SEPARATOR = Pattern.compile("[,;]");

    static EtcdObjects read(KubernetesClient client, EtcdAccess access) {
        String namespace = access.cluster().getMetadata().getNamespace();
        String name = access.spec().statefulSet();
        StatefulSet set = client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(name)
                .get();
        var all = client.pods().inNamespace(namespace);
        var candidates = set == null
                ? all.withLabel(EtcdAccess.POD_NAME)
                : all.withLabelSelector(set.getSpec().getSelector());
        List<Pod> pods = candidates.list().getItems().stream()
                .filter(pod -> Names.ordinalOfPod(name, pod.getMetadata().getName()) >= 0 && !isGated(pod.getSpec()))
                .toList();
        Map<String, Service> services = new HashMap<>();
        Stream.concat(
                        access.spec().services().stream(),
                        Stream.ofNullable(set == null ? null : set.getSpec().getServiceName()))
                .filter(service -> !service.isEmpty())
                .distinct()
                .map(service -> client.services()
                        .inNamespace(namespace)
                        .withName(service)
                        .get())
                .filter(Objects::nonNull)
                .forEach(service -> services.put(service.getMetadata().getName(), service));
        return new EtcdObjects(access, set, pods, services);
    }

    /** Leaves out a StatefulSet that has only the name in common with the one that was taken over. */
    EtcdObjects withoutForeignSet() {
        return set != null && consents(set) ? this : new EtcdObjects(access, null, List.of(), services);
    }

    String cluster() {
        return access.cluster().getMetadata().getName();
    }

    /** The start of a command for users. */
    String kubectl() {
        return "kubectl -n " + access.cluster().getMetadata().getNamespace();
    }

    /** An object that was installed again lacks the annotation, and inherits the consent of the one that was taken over. */
    boolean consents(HasMetadata object) {
        String successor = object.getMetadata().getAnnotations().get(SUCCESSOR);
        return successor == null ? wasGuarded() : cluster().equals(successor);
    }

    /** The record is in the status, which the author of a cluster cannot write. */
    private boolean wasGuarded() {
        PaxosKVClusterStatus status = access.cluster().getStatus();
        return status != null && status.follow() != null && status.follow().guarded();
    }

    /** Whether the operator has ever seen etcd retired and its Services moved, all with their consent. */
    boolean isGuarded() {
        return wasGuarded()
                || (set != null
                        && consents(set)
                        && view().hold() == Hold.RETIRED
                        && access.spec().services().stream()
                                .allMatch(
                                        name -> isMoved(name) && consents(Objects.requireNonNull(services.get(name)))));
    }

    String releaseCommand() {
        return kubectl() + " annotate --overwrite pkv/" + cluster() + " " + PaxosKVCluster.RELEASE_ETCD + "=true";
    }

    String askForConsent(HasMetadata object) {
        String name = object.getKind().toLowerCase(Locale.ROOT) + "/"
                + object.getMetadata().getName();
        return "the operator may not change " + name + " until you run: " + kubectl() + " annotate --overwrite " + name
                + " " + SUCCESSOR + "=" + cluster();
    }

    static boolean isGated(PodSpec pod) {
        return pod.getSchedulingGates().contains(new PodSchedulingGate(GATE));
    }

    static boolean isHeadless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }

    static int replicas(StatefulSet set) {
        return Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
    }

    Etcd view() {
        if (set == null) {
            return new Etcd(Hold.MISSING, false, false, pods.isEmpty());
        }
        Hold marked = set.getMetadata().getAnnotations().containsKey(MARK) ? Hold.MARKED : Hold.FREE;
        boolean observed = set.getStatus() != null
                && Objects.equals(
                        set.getStatus().getObservedGeneration(),
                        set.getMetadata().getGeneration());
        return new Etcd(
                isGated(set.getSpec().getTemplate().getSpec()) ? Hold.RETIRED : marked,
                whyNotRestartable().isEmpty(),
                replicas(set) > 0 || !podsToStop().isEmpty(),
                replicas(set) == 0 && observed && pods.isEmpty());
    }

    /** Only those of the StatefulSet, because its consent covers no others. */
    List<Pod> podsToStop() {
        return pods.stream()
                .filter(pod -> set != null && pod.hasOwnerReferenceFor(set) && !pod.isMarkedForDeletion())
                .toList();
    }

    Optional<String> whyNotRestartable() {
        if (set == null) {
            return Optional.empty();
        }
        StatefulSetSpec spec = set.getSpec();
        if (spec.getVolumeClaimTemplates().isEmpty()) {
            return Optional.of("it has no volume claim templates");
        }
        if (containers(set)
                .anyMatch(
                        one -> one.getLifecycle() != null && one.getLifecycle().getPreStop() != null)) {
            return Optional.of("its preStop hook may remove the members");
        }
        if (erasesDataAtStart()) {
            return Optional.of(DISASTER_RECOVERY + " makes its members delete their data when all have stopped");
        }
        return hasReadinessProbe(set) && !"Parallel".equals(spec.getPodManagementPolicy())
                ? Optional.of("its pods start in order, and a fenced one may never be ready")
                : Optional.empty();
    }

    /**
     * The script spares a single member. Like the script, this counts the members in their variable, because the number of replicas
     * is 0 after the stop.
     */
    boolean erasesDataAtStart() {
        return set != null
                && containers(set)
                        .anyMatch(one -> mayHave(one, DISASTER_RECOVERY, YES.asMatchPredicate())
                                && mayHave(one, "ETCD_INITIAL_CLUSTER", SEPARATOR.asPredicate()));
    }

    /** The last definition of a variable counts. One that comes from another object or variable may have any value. */
    private static boolean mayHave(Container container, String variable, Predicate<String> test) {
        return container.getEnv().reversed().stream()
                .filter(defined -> defined.getName().equals(variable))
                .findFirst()
                .filter(defined -> defined.getValueFrom() != null
                        || valueOf(defined).startsWith("$(")
                        || test.test(valueOf(defined)))
                .isPresent();
    }

    private static String valueOf(EnvVar variable) {
        return Objects.requireNonNullElse(variable.getValue(), "");
    }

    static boolean hasReadinessProbe(StatefulSet set) {
        return containers(set).anyMatch(container -> container.getReadinessProbe() != null);
    }

    private static Stream<Container> containers(StatefulSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().stream();
    }

    /** The members as {@code POD.SERVICE}. */
    List<String> hosts() {
        if (set == null) {
            return List.of();
        }
        StatefulSetSpec spec = set.getSpec();
        int first = spec.getOrdinals() == null
                ? 0
                : Objects.requireNonNullElse(spec.getOrdinals().getStart(), 0);
        return IntStream.range(0, Math.min(replicas(set), PaxosKVClusterSpec.MAX_REPLICAS))
                .mapToObj(index -> Names.pod(access.spec().statefulSet(), first + index) + "." + spec.getServiceName())
                .toList();
    }

    Optional<ServicePort> clientPort(Service service) {
        return service.getSpec().getPorts().stream()
                .filter(port -> port.getPort() == access.port())
                .findFirst();
    }

    /** The ports of a Service that lead to the same port of the pods as its client port, including that one. */
    List<ServicePort> clientPorts(Service service) {
        return clientPort(service).map(this::target).stream()
                .flatMap(target -> service.getSpec().getPorts().stream()
                        .filter(port -> target(port).equals(target)))
                .toList();
    }

    /** The client port of the pods, to which the first Service leads. */
    int podPort() {
        return Optional.ofNullable(services.get(access.spec().services().getFirst()))
                .filter(service -> !isMoved(service.getMetadata().getName()))
                .flatMap(this::clientPort)
                .map(port -> target(port).getIntVal())
                .orElse(access.port());
    }

    /** A number, or the name of a port that the pods do not declare. */
    private IntOrString target(ServicePort port) {
        IntOrString target = Objects.requireNonNullElse(port.getTargetPort(), new IntOrString(port.getPort()));
        return Optional.ofNullable(set).stream()
                .flatMap(EtcdObjects::containers)
                .flatMap(container -> container.getPorts().stream())
                .filter(declared ->
                        declared.getName() != null && declared.getName().equals(target.getStrVal()))
                .findFirst()
                .map(declared -> new IntOrString(declared.getContainerPort()))
                .orElse(target);
    }

    /** Why the jobs cannot reach etcd at a Service that exists. */
    Optional<String> lacksClientPort(String name) {
        return Optional.ofNullable(services.get(name))
                .filter(service -> !isHeadless(service) && clientPort(service).isEmpty())
                .map(_ -> "the Service " + name + " has no port " + access.port()
                        + ": add it, or create this resource again with spec.bootstrap.follow.port");
    }

    boolean isMoved(String name) {
        Service service = services.get(name);
        return service != null
                && Names.selector(cluster()).equals(service.getSpec().getSelector())
                && clientPort(service)
                        .map(ServicePort::getTargetPort)
                        .filter(target -> target.equals(new IntOrString(TARGET_PORT))
                                || target.equals(new IntOrString(Names.GRPC_PORT)))
                        .isPresent();
    }

    Moved moved() {
        List<String> names = access.spec().services();
        if (names.stream().allMatch(this::isMoved)) {
            return Moved.ALL;
        }
        return names.stream().anyMatch(this::isMoved) ? Moved.SOME : Moved.NONE;
    }
}
