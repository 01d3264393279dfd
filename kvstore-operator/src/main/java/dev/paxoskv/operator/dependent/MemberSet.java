package dev.paxoskv.operator.dependent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.plan.ClaimClass;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the StatefulSet of the members. All pods start at once, because members need each other to become ready. The
 * StatefulSet controller never restarts pods, because it does not know the leader and the quorum. It never deletes volumes.
 *
 * <p>The planner decides on the number of pods, for one resource version of the StatefulSet. The pod template changes only
 * with its fields of the spec. A newer operator that renders the same spec differently keeps the old template, because its
 * upgrade must not restart clusters.
 */
@Singleton
public final class MemberSet {

    /** Increase this when {@link MemberPod} renders the same spec differently, also if a setting is added. */
    private static final String RENDERING = "10";

    /** The fields of the spec that the template depends on. In addition, {@link #podSpec} adds whether TLS is enabled. */
    private static final List<String> POD_FIELDS = List.of(
            "version",
            "image",
            "restartedAt",
            "resources",
            "jvmOptions",
            "config",
            "podTemplate",
            "commonMetadata",
            "spread");

    /**
     * A resource version that no StatefulSet has. With it, the API server only creates an object. If another operator has
     * created the StatefulSet since the observation, this is a conflict.
     */
    private static final String NEW = "1";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Applier applier;

    @Inject
    public MemberSet(Applier applier) {
        this.applier = applier;
    }

    /**
     * Applies the StatefulSet, unless there is none and the change does not create it.
     *
     * @return whether it was changed
     */
    public boolean apply(PaxosKVCluster cluster, SetChange change) {
        if (!change.hasSet()) {
            return false;
        }
        StatefulSet desired = render(cluster, change);
        OwnedObject.complete(desired, cluster.getMetadata().getName(), cluster);
        return applier.apply(cluster, change.old(), desired);
    }

    static StatefulSet render(PaxosKVCluster cluster, SetChange change) {
        StatefulSet old = change.old();
        String name = cluster.getMetadata().getName();
        String podSpec = podSpec(cluster.getSpec());
        String rendering = RENDERING + " " + change.defaults();
        boolean sameSpec = old != null && isCreatedFrom(old, cluster.getSpec());
        boolean unchanged = old != null
                && !MemberEnvironment.namesOtherNamespace(old)
                && !mayFailOnUnknownKey(cluster, old)
                && sameSpec
                && !rendering.equals(annotation(old, Names.RENDERING));
        boolean sameOptions = old != null
                && change.options()
                        .equals(MemberOptions.of(old.getSpec().getTemplate().getMetadata()));
        StatefulSet kept = change.frozen() || (unchanged && sameOptions) ? old : null;
        return new StatefulSetBuilder()
                .withNewMetadata()
                .withResourceVersion(old == null ? NEW : old.getMetadata().getResourceVersion())
                .withAnnotations(Map.of(
                        Names.POD_SPEC, kept == null || sameSpec ? podSpec : annotation(kept, Names.POD_SPEC),
                        Names.RENDERING, kept == null ? rendering : annotation(kept, Names.RENDERING)))
                .addToAnnotations(old == null ? Map.of() : classRecord(cluster, old))
                .endMetadata()
                .withNewSpec()
                .withServiceName(Names.peers(name))
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted("Retain")
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withRevisionHistoryLimit(5)
                .withReplicas(change.replicas())
                .withNewOrdinals(change.firstOrdinal())
                .withNewSelector()
                .withMatchLabels(Names.selector(name))
                .endSelector()
                .withTemplate(
                        kept == null
                                ? new MemberPod(cluster, change.defaults(), change.options()).template()
                                : kept.getSpec().getTemplate())
                .withVolumeClaimTemplates(claim(cluster, old))
                .endSpec()
                .build();
    }

    /** Records the class of the spec before it can change, unless the claim template has that record. */
    private static Map<String, String> classRecord(PaxosKVCluster cluster, StatefulSet old) {
        PersistentVolumeClaim template = old.getSpec().getVolumeClaimTemplates().getFirst();
        if (template.getMetadata().getAnnotations().containsKey(Names.STORAGE_CLASS)) {
            return Map.of();
        }
        String first = ClaimClass.ofOlderTemplate(
                template.getSpec().getStorageClassName(),
                cluster.getSpec().storage().storageClassName(),
                cluster.hasObservedSpec());
        return Map.of(Names.STORAGE_CLASS, old.getMetadata().getAnnotations().getOrDefault(Names.STORAGE_CLASS, first));
    }

    /** Whether all pods will start anew with this spec and these options, so that another option costs no restart. */
    public static boolean startsAllPods(PaxosKVCluster cluster, StatefulSet set, MemberOptions options) {
        return set.getSpec().getReplicas() == 0
                || !isCreatedFrom(set, cluster.getSpec())
                || !options.equals(MemberOptions.of(set.getSpec().getTemplate().getMetadata()));
    }

    /** An older template has variables for unknown keys, with which a node may refuse to found a cluster. */
    private static boolean mayFailOnUnknownKey(PaxosKVCluster cluster, StatefulSet set) {
        boolean formed = cluster.getStatus() != null && cluster.getStatus().clusterId() != null;
        boolean serves = set.getStatus() != null
                && Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0) > 0;
        return !formed && !serves && !MemberSettings.unknown(cluster.getSpec()).isEmpty();
    }

    /** Operators up to release 0.4 recorded the digest of the whole config, with its unknown keys. */
    private static boolean isCreatedFrom(StatefulSet set, PaxosKVClusterSpec spec) {
        String recorded = annotation(set, Names.POD_SPEC);
        return recorded.equals(podSpec(spec)) || recorded.equals(Applier.digestOf(podFields(spec)));
    }

    /** The digest of what the template depends on. It leaves out the keys of the config that the members do not get. */
    private static String podSpec(PaxosKVClusterSpec spec) {
        ObjectNode fields = podFields(spec);
        if (fields.get("config") instanceof ObjectNode config
                && config.retain(MemberSettings.passed(spec).keySet()).isEmpty()) {
            fields.remove("config");
        }
        return Applier.digestOf(fields);
    }

    private static ObjectNode podFields(PaxosKVClusterSpec spec) {
        ObjectNode fields = MAPPER.valueToTree(spec);
        fields.retain(POD_FIELDS);
        fields.put("tls", !isDisabled(spec.tls()));
        return fields;
    }

    private static boolean isDisabled(@Nullable TlsSpec tls) {
        return tls != null && tls.mode() == TlsSpec.Mode.Disabled;
    }

    private static String annotation(StatefulSet set, String name) {
        Map<String, String> annotations = set.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(name, "");
    }

    /** Keeps an existing template, which is immutable. For another size or class, the planner recreates the StatefulSet. */
    private static PersistentVolumeClaim claim(PaxosKVCluster cluster, @Nullable StatefulSet old) {
        Quantity size = old == null
                ? new Quantity(cluster.getSpec().storage().size())
                : Objects.requireNonNull(old.getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst()
                        .getSpec()
                        .getResources()
                        .getRequests()
                        .get("storage"));
        PersistentVolumeClaim claim =
                claim(cluster, new ObjectMetaBuilder().withName("data").build(), size);
        if (old != null) {
            PersistentVolumeClaim kept = old.getSpec().getVolumeClaimTemplates().getFirst();
            claim.setMetadata(kept.getMetadata());
            claim.getSpec().setStorageClassName(kept.getSpec().getStorageClassName());
        }
        return claim;
    }

    /** The volume claim of a pod, as the StatefulSet controller would create it. */
    public static PersistentVolumeClaim claim(PaxosKVCluster cluster, int ordinal, Map<String, String> annotations) {
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withName(Names.claim(cluster.getMetadata().getName(), ordinal))
                .withNamespace(cluster.getMetadata().getNamespace())
                .withAnnotations(annotations)
                .build();
        return claim(cluster, metadata, new Quantity(cluster.getSpec().storage().size()));
    }

    private static PersistentVolumeClaim claim(PaxosKVCluster cluster, ObjectMeta metadata, Quantity size) {
        metadata.setLabels(Names.labels(cluster.getMetadata().getName()));
        CommonMetadata.of(cluster).forClaims().applyTo(metadata);
        return new PersistentVolumeClaimBuilder()
                .withNewMetadataLike(metadata)
                .addToAnnotations(
                        Names.STORAGE_CLASS,
                        ClaimClass.nameOf(cluster.getSpec().storage().storageClassName()))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(cluster.getSpec().storage().storageClassName())
                .withNewResources()
                .withRequests(Map.of("storage", size))
                .endResources()
                .endSpec()
                .build();
    }
}
