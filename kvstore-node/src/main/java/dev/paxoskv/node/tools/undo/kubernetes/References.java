package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Fields.text;
import static dev.paxoskv.node.tools.undo.kubernetes.References.Tie.BOUND;
import static dev.paxoskv.node.tools.undo.kubernetes.References.Tie.COLLECTED;
import static dev.paxoskv.node.tools.undo.kubernetes.References.Tie.FOLLOWS;
import static dev.paxoskv.node.tools.undo.kubernetes.References.Tie.USES;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table of the fields in which an object names another one that it needs. Owner references and the volume of a claim
 * have more rules, which are in {@link ObjectOutcomes} and {@link Hazards}.
 */
final class References {
    /** What Kubernetes does with an object if the one that it names is missing. */
    enum Tie {
        /** It deletes the object whenever it sees that, as the garbage collector does. */
        COLLECTED,
        /** It deletes the object together with the other one, but lets it wait for one that is missing already. */
        FOLLOWS,
        /** The other one stands for a machine or for data, so the object is useless unless that still exists. */
        BOUND,
        /** The object stays, and works as soon as the other one exists. */
        USES;

        /** Whether the object is deleted with the other one, and must return after it. */
        boolean isLikeOwner() {
            return this == COLLECTED || this == FOLLOWS;
        }
    }

    /** A reference. Its UID is empty if any object of this name will do. */
    record Reference(Tie tie, ObjectKey key, String uid) {
        boolean admits(StoredObject object) {
            return uid.isEmpty() || !object.isReadable() || uid.equals(object.uid());
        }
    }

    /**
     * A row of the table. It does not apply to a name with {@code optional: true} beside it.
     *
     * @param path of the name, for {@link Fields#all}
     * @param kind the {@code kind} beside the name, if the field can name several kinds
     */
    private record Rule(Tie tie, String path, String resource, String kind) {
        Rule(Tie tie, String path, String resource) {
            this(tie, path, resource, "");
        }

        Stream<Reference> in(ObjectKey holder, JsonNode object) {
            int last = path.lastIndexOf('/');
            return Fields.all(object, path.substring(0, last))
                    .filter(parent -> !parent.path("optional").asBoolean())
                    .filter(parent -> kind.isEmpty() || text(parent, "/kind").equals(kind))
                    .map(parent -> text(parent, path.substring(last)))
                    .filter(name -> !name.isEmpty())
                    .map(name -> CLUSTER_WIDE.contains(resource)
                            ? ObjectKey.clusterWide(resource, name)
                            : holder.sibling(resource, name))
                    .map(key -> new Reference(tie, key, ""));
        }
    }

    private static final String MAPS = "configmaps";
    private static final String ACCOUNTS = "serviceaccounts";
    private static final String ACCOUNT = "/metadata/annotations/kubernetes.io~1service-account";
    private static final String SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io";

    private static final Set<String> CLUSTER_WIDE = Set.of(
            ObjectKey.NODES,
            ObjectKey.SNAPSHOT_CONTENTS,
            ObjectKey.GROUP_SNAPSHOT_CONTENTS,
            "clusterroles",
            "deviceclasses",
            "ingressclasses",
            "priorityclasses",
            "runtimeclasses",
            "storageclasses",
            "volumeattributesclasses");

    private static final Map<String, List<Rule>> OF_RESOURCE = Map.of(
            ObjectKey.PODS,
            List.of(new Rule(BOUND, "/spec/nodeName", ObjectKey.NODES)),
            "endpoints",
            List.of(new Rule(FOLLOWS, "/metadata/name", ObjectKey.SERVICES)),
            SNAPSHOTS,
            List.of(new Rule(BOUND, "/status/boundVolumeSnapshotContentName", ObjectKey.SNAPSHOT_CONTENTS)),
            "volumegroupsnapshots.groupsnapshot.storage.k8s.io",
            List.of(new Rule(BOUND, "/status/boundVolumeGroupSnapshotContentName", ObjectKey.GROUP_SNAPSHOT_CONTENTS)),
            "statefulsets",
            List.of(new Rule(USES, "/spec/serviceName", ObjectKey.SERVICES)),
            "rolebindings",
            List.of(
                    new Rule(USES, "/roleRef/name", "roles", "Role"),
                    new Rule(USES, "/roleRef/name", "clusterroles", "ClusterRole")),
            "ingresses",
            List.of(
                    new Rule(USES, "/spec/ingressClassName", "ingressclasses"),
                    new Rule(USES, "/spec/defaultBackend/service/name", ObjectKey.SERVICES),
                    new Rule(USES, "/spec/rules/[]/http/paths/[]/backend/service/name", ObjectKey.SERVICES),
                    new Rule(USES, "/spec/tls/[]/secretName", ObjectKey.SECRETS)),
            "horizontalpodautoscalers",
            List.of(
                    new Rule(USES, "/spec/scaleTargetRef/name", "deployments", "Deployment"),
                    new Rule(USES, "/spec/scaleTargetRef/name", "statefulsets", "StatefulSet"),
                    new Rule(USES, "/spec/scaleTargetRef/name", "replicasets", "ReplicaSet"),
                    new Rule(USES, "/spec/scaleTargetRef/name", "replicationcontrollers", "ReplicationController")),
            ObjectKey.RESOURCE_CLAIMS,
            deviceClassesAt("/spec"),
            "resourceclaimtemplates",
            deviceClassesAt("/spec/spec"));

    private static final List<Rule> OF_MIRRORED_SLICE =
            List.of(new Rule(COLLECTED, "/metadata/labels/kubernetes.io~1service-name", ObjectKey.SERVICES));

    private static final List<Rule> OF_UNBOUND_CLAIM = List.of(
            new Rule(USES, "/spec/storageClassName", "storageclasses"),
            new Rule(USES, "/spec/volumeAttributesClassName", "volumeattributesclasses"),
            new Rule(USES, "/spec/dataSource/name", ObjectKey.CLAIMS, "PersistentVolumeClaim"),
            new Rule(USES, "/spec/dataSource/name", SNAPSHOTS, "VolumeSnapshot"));

    private static final List<Rule> OF_POD_SPEC = List.of(
            new Rule(USES, "/nodeName", ObjectKey.NODES),
            new Rule(USES, "/serviceAccountName", ACCOUNTS),
            new Rule(USES, "/priorityClassName", "priorityclasses"),
            new Rule(USES, "/runtimeClassName", "runtimeclasses"),
            new Rule(USES, "/resourceClaims/[]/resourceClaimName", ObjectKey.RESOURCE_CLAIMS),
            new Rule(USES, "/resourceClaims/[]/resourceClaimTemplateName", "resourceclaimtemplates"),
            new Rule(USES, "/volumes/[]/persistentVolumeClaim/claimName", ObjectKey.CLAIMS),
            new Rule(USES, "/volumes/[]/ephemeral/volumeClaimTemplate/spec/storageClassName", "storageclasses"),
            new Rule(USES, "/volumes/[]/configMap/name", MAPS),
            new Rule(USES, "/volumes/[]/secret/secretName", ObjectKey.SECRETS),
            new Rule(USES, "/volumes/[]/csi/nodePublishSecretRef/name", ObjectKey.SECRETS),
            new Rule(USES, "/volumes/[]/projected/sources/[]/configMap/name", MAPS),
            new Rule(USES, "/volumes/[]/projected/sources/[]/secret/name", ObjectKey.SECRETS));

    private static final List<Rule> OF_CONTAINER = List.of(
            new Rule(USES, "/envFrom/[]/configMapRef/name", MAPS),
            new Rule(USES, "/envFrom/[]/secretRef/name", ObjectKey.SECRETS),
            new Rule(USES, "/env/[]/valueFrom/configMapKeyRef/name", MAPS),
            new Rule(USES, "/env/[]/valueFrom/secretKeyRef/name", ObjectKey.SECRETS));

    private References() {}

    private static List<Rule> deviceClassesAt(String spec) {
        return Stream.of("", "/exactly", "/firstAvailable/[]")
                .map(form -> new Rule(USES, spec + "/devices/requests/[]" + form + "/deviceClassName", "deviceclasses"))
                .toList();
    }

    static List<Reference> of(ObjectKey key, JsonNode object, KindFields fields) {
        Stream<Reference> special = switch (fields) {
            case KindFields.Workload workload when workload.startsPods() -> ofPods(key, object);
            case KindFields.Claim(String volume) when volume.isEmpty() -> apply(OF_UNBOUND_CLAIM, key, object);
            case KindFields.Mirror _ -> apply(OF_MIRRORED_SLICE, key, object);
            case KindFields _ -> ofToken(key, object);
        };
        return Stream.concat(apply(OF_RESOURCE.getOrDefault(key.resource(), List.of()), key, object), special)
                .distinct()
                .toList();
    }

    private static Stream<Reference> ofToken(ObjectKey key, JsonNode object) {
        return key.is(ObjectKey.SECRETS) && text(object, "/type").equals("kubernetes.io/service-account-token")
                ? Stream.of(new Reference(
                        COLLECTED,
                        key.sibling(ACCOUNTS, text(object, ACCOUNT + ".name")),
                        text(object, ACCOUNT + ".uid")))
                : Stream.of();
    }

    private static Stream<Reference> ofPods(ObjectKey key, JsonNode object) {
        JsonNode spec = object.at(
                switch (key.resource()) {
                    case ObjectKey.PODS -> "/spec";
                    case "cronjobs" -> "/spec/jobTemplate/spec/template/spec";
                    default -> "/spec/template/spec";
                });
        Stream<Reference> ofContainers = Stream.of("/initContainers/[]", "/containers/[]")
                .flatMap(path -> Fields.all(spec, path))
                .flatMap(container -> apply(OF_CONTAINER, key, container));
        Stream<Reference> ephemeral = Fields.all(spec, "/volumes/[]")
                .filter(volume -> key.is(ObjectKey.PODS) && volume.hasNonNull("ephemeral"))
                .map(volume -> key.sibling(ObjectKey.CLAIMS, key.name() + "-" + text(volume, "/name")))
                .map(claim -> new Reference(USES, claim, ""));
        return Stream.concat(apply(OF_POD_SPEC, key, spec), Stream.concat(ofContainers, ephemeral));
    }

    private static Stream<Reference> apply(List<Rule> rules, ObjectKey key, JsonNode object) {
        return rules.stream().flatMap(rule -> rule.in(key, object));
    }
}
