package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Fields.text;
import static dev.paxoskv.node.tools.undo.kubernetes.Fields.texts;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** What matters of an object because of its kind. */
sealed interface KindFields {
    KindFields NONE = new None();

    record None() implements KindFields {}

    /** A pod with a controller, or an endpoint slice that follows from pods. */
    record Recreated() implements KindFields {}

    /** An endpoint slice that follows from Endpoints. */
    record Mirror() implements KindFields {}

    record Service(boolean hasSelector, boolean hasLoadBalancer) implements KindFields {}

    /** A node, with its taints that evict pods. */
    record Node(List<Taint> evictions, Map<String, BigDecimal> allocatable) implements KindFields {}

    record Taint(String key, String value) {}

    /** A toleration without a time limit for taints that evict. An empty key matches all. */
    record Toleration(String key, String value, boolean isForAnyValue) {
        boolean tolerates(Taint taint) {
            return (key.isEmpty() || key.equals(taint.key())) && (isForAnyValue || value.equals(taint.value()));
        }
    }

    /** The content of a volume snapshot. The UID is empty if it is not bound yet. */
    record Content(String snapshotUid) implements KindFields {}

    /** A claim. Its volume is empty if it was never bound. */
    record Claim(String volume) implements KindFields {}

    /** A volume. The UID is empty if it is bound to no claim. Only a local volume has hosts. */
    record Volume(String claimUid, String claim, String reclaimPolicy, List<String> hosts) implements KindFields {}

    /** A step in the rollout history of its owner: a ControllerRevision, or the ReplicaSet of a Deployment. */
    record Revision(long number) implements KindFields {}

    /** A CRD. */
    record Definition(List<String> versions, boolean isNamespaced) implements KindFields {}

    /**
     * A pod, or an object that creates pods.
     *
     * @param tolerations of a pod
     * @param claimPrefixes of a StatefulSet: followed by an ordinal, they name the claims that it creates if they are missing
     */
    record Workload(
            Run run,
            boolean isPaused,
            List<Toleration> tolerations,
            List<String> claimPrefixes,
            long firstOrdinal,
            long replicas)
            implements KindFields {

        boolean startsPods() {
            return replicas > 0 && !(run instanceof Run.Finished);
        }

        boolean needsOrdinal(String digits) {
            long index = digits.matches("[0-9]{1,10}") ? Long.parseLong(digits) - firstOrdinal : -1;
            return index >= 0 && index < replicas;
        }
    }

    static KindFields of(String resource, JsonNode object) {
        JsonNode spec = object.path("spec");
        return switch (resource) {
            case ObjectKey.PODS -> hasController(object) ? new Recreated() : workload(object, Run.ofPod(object));
            case "jobs" -> workload(object, Run.ofJob(object));
            case "statefulsets", "deployments", "replicationcontrollers", "daemonsets", "cronjobs" ->
                workload(object, new Run.Continuous());
            case "replicasets" -> {
                long number = object.at("/metadata/annotations/deployment.kubernetes.io~1revision")
                        .asLong();
                yield number > 0 ? new Revision(number) : workload(object, new Run.Continuous());
            }
            case "controllerrevisions" -> new Revision(object.path("revision").asLong());
            case "endpointslices" ->
                switch (text(object, "/metadata/labels/endpointslice.kubernetes.io~1managed-by")) {
                    case "endpointslice-controller.k8s.io" -> new Recreated();
                    case "endpointslicemirroring-controller.k8s.io" -> new Mirror();
                    default -> NONE;
                };
            case ObjectKey.SERVICES ->
                new Service(
                        !spec.path("selector").isEmpty() && !text(spec, "/type").equals("ExternalName"),
                        text(spec, "/type").equals("LoadBalancer"));
            case ObjectKey.NODES -> node(object);
            case ObjectKey.SNAPSHOT_CONTENTS -> new Content(text(spec, "/volumeSnapshotRef/uid"));
            case ObjectKey.GROUP_SNAPSHOT_CONTENTS -> new Content(text(spec, "/volumeGroupSnapshotRef/uid"));
            case ObjectKey.CLAIMS ->
                new Claim(text(object, "/status/phase").equals("Pending") ? "" : text(spec, "/volumeName"));
            case ObjectKey.VOLUMES ->
                new Volume(
                        text(spec, "/claimRef/uid"),
                        text(spec, "/claimRef/namespace") + "/" + text(spec, "/claimRef/name"),
                        text(spec, "/persistentVolumeReclaimPolicy"),
                        Fields.all(spec, "/nodeAffinity/required/nodeSelectorTerms/[]/matchExpressions/[]")
                                .filter(each -> text(each, "/key").equals("kubernetes.io/hostname")
                                        && text(each, "/operator").equals("In"))
                                .flatMap(each -> texts(each, "/values/[]").stream())
                                .toList());
            case ObjectKey.CRDS ->
                new Definition(
                        texts(spec, "/versions/[]/name"), text(spec, "/scope").equals("Namespaced"));
            default -> NONE;
        };
    }

    private static boolean hasController(JsonNode object) {
        return texts(object, "/metadata/ownerReferences/[]/controller").contains("true");
    }

    private static Workload workload(JsonNode object, Run run) {
        JsonNode spec = object.path("spec");
        return new Workload(
                run,
                spec.path("paused").asBoolean(),
                Fields.all(spec, "/tolerations/[]")
                        .filter(each -> !each.hasNonNull("tolerationSeconds"))
                        .filter(each -> text(each, "/effect").isEmpty() || evicts(each))
                        .map(each -> new Toleration(
                                text(each, "/key"),
                                text(each, "/value"),
                                text(each, "/operator").equals("Exists")))
                        .toList(),
                texts(spec, "/volumeClaimTemplates/[]/metadata/name").stream()
                        .map(template -> template + "-" + text(object, "/metadata/name") + "-")
                        .toList(),
                spec.at("/ordinals/start").asLong(),
                spec.path("replicas").asLong(1));
    }

    private static Node node(JsonNode object) {
        return new Node(
                Fields.all(object, "/spec/taints/[]")
                        .filter(KindFields::evicts)
                        .map(each -> new Taint(text(each, "/key"), text(each, "/value")))
                        .toList(),
                Fields.quantities(object.at("/status/allocatable")));
    }

    private static boolean evicts(JsonNode taint) {
        return text(taint, "/effect").equals("NoExecute");
    }
}
