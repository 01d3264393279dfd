package dev.paxoskv.operator.takeover;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.dependent.CommonMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSchedulingGate;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Changes the objects of etcd, each only with its consent, and only in the state that was observed. */
record EtcdChanges(KubernetesClient client, EtcdObjects etcd) {
    private static final String MARK_PATH = "/metadata/annotations/" + EtcdObjects.MARK.replace("/", "~1");
    private static final String DRAINED_PATH = "/spec/selector/" + EtcdObjects.MARK.replace("/", "~1");
    private static final Pattern MARK_VALUE = Pattern.compile("replicas=([0-9]{1,4}),attempt=[0-9]+");
    private static final PatchContext PATCH = new PatchContext.Builder()
            .withPatchType(PatchType.JSON)
            .withFieldManager(Names.MANAGER)
            .build();
    private static final String REPLICAS = "/spec/replicas";

    /** With 0, the pod would vanish before its process has ended. With more, etcd keeps its connections for that long. */
    private static final long GRACE_SECONDS = 1;

    /** A change that needs a user first. The message says what to do. */
    static final class BlockedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        BlockedException(String message) {
            super(message);
        }
    }

    /** Returns what it has done, for an event. */
    String apply(Step.Change change, long attempt) {
        return switch (change) {
            case MARK -> mark(set(), attempt);
            case STOP -> stop(set());
            case RETIRE -> retire(set());
            case RELEASE -> release(set());
            case MOVE_SERVICES -> moveServices();
            // The first fails if the StatefulSet has changed since it was seen without pods.
            case RETIRE_AND_MOVE -> retire(set()) + "; " + moveServices();
        };
    }

    private StatefulSet set() {
        return consenting(Objects.requireNonNull(etcd.set(), "the planner changes no missing StatefulSet"));
    }

    private <R extends HasMetadata> R consenting(R object) {
        if (!etcd.consents(object)) {
            throw new BlockedException(etcd.askForConsent(object));
        }
        return object;
    }

    private String mark(StatefulSet set, long attempt) {
        patch(
                set,
                List.of(
                        unchanged(set),
                        put(MARK_PATH, "replicas=" + EtcdObjects.replicas(set) + ",attempt=" + attempt)));
        return "etcd is fenced, and the cluster has all its data";
    }

    /** The pods go first, because the controller would give them their whole grace period. That changes the set's version. */
    private String stop(StatefulSet set) {
        drainServices();
        etcd.podsToStop().forEach(pod -> Deletion.send(client, pod, GRACE_SECONDS));
        patch(set, List.of(Map.of("op", "test", "path", MARK_PATH, "value", markOf(set)), put(REPLICAS, 0)));
        return "scaled etcd to 0";
    }

    private String retire(StatefulSet set) {
        if (etcd.view().hold() == TakeoverObservation.Hold.MARKED) {
            drainServices();
        }
        var gates = new LinkedHashSet<>(set.getSpec().getTemplate().getSpec().getSchedulingGates());
        gates.add(new PodSchedulingGate(EtcdObjects.GATE));
        List<Map<String, Object>> changes = new ArrayList<>(
                List.of(unchanged(set), put(REPLICAS, 0), put("/spec/template/spec/schedulingGates", gates)));
        if (set.getSpec().getPersistentVolumeClaimRetentionPolicy() != null) {
            changes.add(put("/spec/persistentVolumeClaimRetentionPolicy/whenScaled", "Retain"));
        }
        patch(set, changes);
        etcd.podsToStop().forEach(pod -> Deletion.send(client, pod, GRACE_SECONDS));
        return "retired etcd: its StatefulSet has 0 replicas, and can start no pod"
                + (etcd.access().cluster().hasTakenOver()
                        ? ". It had returned after the takeover, and this cluster lacks any write that it accepted."
                                + " Remove it from your manifests, or let it run: " + etcd.releaseCommand()
                        : "");
    }

    private String release(StatefulSet set) {
        Matcher mark = MARK_VALUE.matcher(markOf(set));
        if (!mark.matches()) {
            throw new BlockedException(
                    "etcd's annotation " + EtcdObjects.MARK + " is invalid: scale its StatefulSet up, and remove that");
        }
        if (etcd.erasesDataAtStart() && EtcdObjects.replicas(set) == 0) {
            throw new BlockedException("etcd's members would delete their data at their start: set "
                    + EtcdObjects.DISASTER_RECOVERY + " to no in its StatefulSet");
        }
        etcd.services().values().stream()
                .filter(service -> isDrained(service) && etcd.consents(service))
                .forEach(service -> patch(service, List.of(Map.of("op", "remove", "path", DRAINED_PATH))));
        patch(
                set,
                List.of(
                        unchanged(set),
                        put(REPLICAS, Integer.parseInt(mark.group(1))),
                        Map.of("op", "remove", "path", MARK_PATH)));
        return "scaled etcd back to " + mark.group(1);
    }

    /**
     * Lets the Services select no pod, so that they refuse connections. Otherwise they would lead to etcd's pods for a moment
     * after these have lost their network, and a gRPC client that connects then waits for 20 seconds.
     */
    private void drainServices() {
        etcd.access().spec().services().stream()
                .distinct()
                .filter(name -> !etcd.isMoved(name))
                .flatMap(name -> Stream.ofNullable(etcd.services().get(name)))
                .filter(service -> etcd.consents(service) && !EtcdObjects.isHeadless(service))
                .filter(service -> !service.getSpec().getSelector().isEmpty() && !isDrained(service))
                .forEach(service -> patch(service, List.of(put(DRAINED_PATH, "true"))));
    }

    private static boolean isDrained(Service service) {
        return service.getSpec().getSelector().containsKey(EtcdObjects.MARK);
    }

    private static String markOf(StatefulSet set) {
        return set.getMetadata().getAnnotations().getOrDefault(EtcdObjects.MARK, "");
    }

    private String moveServices() {
        List<String> names = etcd.access().spec().services().stream()
                .distinct()
                .filter(name -> !etcd.isMoved(name))
                .toList();
        for (String name : names) {
            Service service = etcd.services().get(name);
            if (service == null) {
                create(name);
            } else if (EtcdObjects.isHeadless(consenting(service))) {
                // Only a cluster IP translates the port, and a Service cannot get one later.
                Deletion.send(client, service, null);
                create(name);
            } else {
                move(service);
            }
        }
        return "pointed these Services at the cluster: " + String.join(", ", names);
    }

    /** With the label, the operator learns at once when somebody reverts or deletes the Service. */
    private void move(Service service) {
        Map<String, String> labels = new HashMap<>(service.getMetadata().getLabels());
        labels.put(Names.CLUSTER, etcd.cluster());
        List<ServicePort> ports = etcd.clientPorts(service).stream()
                .map(old ->
                        old.edit().withNewTargetPort(EtcdObjects.TARGET_PORT).build())
                .toList();
        patch(
                service,
                List.of(
                        unchanged(service),
                        put("/metadata/labels", labels),
                        put("/spec/selector", Names.selector(etcd.cluster())),
                        put("/spec/ports", ports.isEmpty() ? List.of(newPort()) : ports),
                        put("/spec/publishNotReadyAddresses", false)));
    }

    private void create(String name) {
        PaxosKVCluster cluster = etcd.access().cluster();
        Service service = new ServiceBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(cluster.getMetadata().getNamespace())
                .withLabels(Names.labels(etcd.cluster()))
                .addToAnnotations(EtcdObjects.SUCCESSOR, etcd.cluster())
                .withOwnerReferences(Names.owner(cluster))
                .endMetadata()
                .withNewSpec()
                .withSelector(Names.selector(etcd.cluster()))
                .withPorts(newPort())
                .endSpec()
                .build();
        CommonMetadata.of(cluster).applyTo(service.getMetadata());
        client.resource(service).create();
    }

    private ServicePort newPort() {
        return new ServicePortBuilder()
                .withName("client")
                .withPort(etcd.access().port())
                .withNewTargetPort(EtcdObjects.TARGET_PORT)
                .build();
    }

    private static Map<String, Object> unchanged(HasMetadata object) {
        return put("/metadata/resourceVersion", object.getMetadata().getResourceVersion());
    }

    private static Map<String, Object> put(String path, Object value) {
        return Map.of("op", "add", "path", path, "value", value);
    }

    private void patch(HasMetadata object, List<Map<String, Object>> operations) {
        client.resource(object).patch(PATCH, Serialization.asJson(operations));
    }
}
