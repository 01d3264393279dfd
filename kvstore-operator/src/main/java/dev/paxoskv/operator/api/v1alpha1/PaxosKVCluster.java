package dev.paxoskv.operator.api.v1alpha1;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.SchemaSwap;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A PaxosKV cluster. Users write the desired state in the {@link PaxosKVClusterSpec}. The operator writes the observed state
 * in the {@link PaxosKVClusterStatus}.
 */
@Group("paxoskv.dev")
@Version("v1alpha1")
@Kind("PaxosKVCluster")
@Plural("paxoskvclusters")
@Singular("paxoskvcluster")
@ShortNames("pkv")
@ValidationRule(
        value = "size(self.metadata.name) <= 40",
        message = "the name must have at most 40 characters: it is part of the names of pods and Services")
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
        message = "the name must start with a letter, and contain only lower-case letters, digits and '-'")
@AdditionalPrinterColumn(
        name = "Available",
        jsonPath = ".status.conditions[?(@.type==\"Available\")].status",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Progressing",
        jsonPath = ".status.conditions[?(@.type==\"Progressing\")].reason",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@SchemaSwap(originalType = PaxosKVCluster.class, fieldName = "spec", targetType = PaxosKVClusterSpec.class)
@SchemaSwap(originalType = PaxosKVCluster.class, fieldName = "status", targetType = PaxosKVClusterStatus.class)
public final class PaxosKVCluster extends TolerantResource<PaxosKVClusterSpec, PaxosKVClusterStatus>
        implements Namespaced {

    /** Pauses the operator for this cluster while the value is {@code "true"}. The operator still updates the status. */
    public static final String PAUSED = "paxoskv.dev/paused";

    /** Requests the replacement of a member. The value is its id (16 hex digits). */
    public static final String REPLACE = "paxoskv.dev/replace";

    /** With {@code "true"}, the operator leaves etcd's objects alone after a takeover, and holds no deletion for them. */
    public static final String RELEASE_ETCD = "paxoskv.dev/release-etcd";

    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable PaxosKVClusterSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable PaxosKVClusterStatus initStatus() {
        return null;
    }

    /** Whether the spec is still the one for which an operator wrote the status. */
    public boolean hasObservedSpec() {
        return getStatus() != null
                && Objects.equals(
                        getStatus().observedGeneration(), getMetadata().getGeneration());
    }

    /** See {@link #RELEASE_ETCD}. */
    public boolean releasesEtcd() {
        return "true".equals(getMetadata().getAnnotations().get(RELEASE_ETCD));
    }

    /** Whether the status has recorded the end of a takeover. */
    public boolean hasTakenOver() {
        FollowStatus follow = getStatus() == null ? null : getStatus().follow();
        return follow != null && follow.complete();
    }

    /** Whether a cut-over of this cluster is requested, and not complete. */
    public boolean awaitsCutover() {
        CutoverSpec request = getSpec() == null ? null : getSpec().cutover();
        return request != null
                && !Boolean.TRUE.equals(request.dryRun())
                && getStatus() != null
                && request.clusterId().equals(getStatus().clusterId())
                && !hasTakenOver();
    }

    /**
     * Whether the resource has a finalizer, or needs none because it awaits no cut-over. The framework adds a missing one before
     * it reconciles. Its patch is a new resource, which has no UID.
     */
    @Override
    public boolean hasFinalizer(String finalizer) {
        return super.hasFinalizer(finalizer)
                || (getMetadata().getUid() != null && !awaitsCutover() && !isMarkedForDeletion());
    }
}
