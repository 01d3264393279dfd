package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.StorageSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the credentials of a cluster follow {@code spec.storage.deletionPolicy}, as its claims do. With Delete, the resource
 * owns them, so that Kubernetes deletes them with it. With Retain, it does not, and a later resource of the same name finds
 * them by their labels. Only this class changes the owners of these objects after their creation.
 */
public final class CredentialRetention {

    /** The annotation with which cert-manager marks the Secret that it has written for a Certificate. */
    private static final String ISSUED_FOR = "cert-manager.io/certificate-name";

    private static final int FORBIDDEN = 403;

    private final KubernetesClient client;
    private final PaxosKVCluster cluster;
    private final String name;
    private final boolean deletes;

    public CredentialRetention(KubernetesClient client, PaxosKVCluster cluster) {
        this.client = client;
        this.cluster = cluster;
        this.name = cluster.getMetadata().getName();
        this.deletes = deletes(cluster);
    }

    /**
     * The owners with which to write a credential: those of the policy for a new one, and otherwise the current ones.
     *
     * @param existing null if the object is created
     */
    public static List<OwnerReference> owners(PaxosKVCluster cluster, @Nullable HasMetadata existing) {
        if (existing != null) {
            return existing.getMetadata().getOwnerReferences();
        }
        return deletes(cluster) ? List.of(Names.owner(cluster)) : List.of();
    }

    private static boolean deletes(PaxosKVCluster cluster) {
        return cluster.getSpec().storage().deletionPolicy() == StorageSpec.DeletionPolicy.Delete;
    }

    /**
     * Adds or removes the owner. It visits all names, because credentials stay when the spec stops using them.
     *
     * @param specRejected whether the spec is rejected. Then Retain takes effect, but Delete does not
     * @param warnings is told if the operator may not remove an owner. This does not affect the running cluster
     * @return what else the API server rejected, and why
     */
    public List<String> keep(boolean specRejected, Consumer<String> warnings) {
        if (deletes && specRejected) {
            return List.of();
        }
        List<Runnable> steps = new ArrayList<>();
        List.of(Names.authority(name), Names.nodeTls(name), Names.rootTls(name), Names.app(name))
                .forEach(secret -> steps.add(() -> keepSecret(secret)));
        steps.add(this::keepIssuedSecret);
        steps.add(this::keepTrustedAuthorities);
        List<String> rejected = new ArrayList<>();
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (KubernetesClientException e) {
                if (!deletes && e.getCode() == FORBIDDEN) {
                    warnings.accept("credentials would be deleted with the resource: " + Rejection.text(e));
                } else {
                    rejected.add(Rejection.text(e));
                }
            }
        }
        return List.copyOf(rejected);
    }

    private void keepSecret(String secret) {
        Secret found = get(Secret.class, secret);
        if (found != null && Names.isOwned(found, cluster) && follow(found)) {
            var _ = client.resource(found).update();
        }
    }

    /** cert-manager leaves its Secret behind when the Certificate is deleted. If the spec names it, it is the user's. */
    private void keepIssuedSecret() {
        String secret = Names.requested(name);
        Secret found = get(Secret.class, secret);
        if (found == null || !secret.equals(annotations(found).get(ISSUED_FOR))) {
            return;
        }
        TlsSpec tls = Objects.requireNonNullElse(cluster.getSpec().tls(), TlsSpec.NONE);
        boolean ofUser = tls.mode() == TlsSpec.Mode.Secret && secret.equals(tls.secretName());
        // The Certificate may be its controller, and an object can have only one.
        OwnerReference owner = Names.owner(cluster).edit().withController(null).build();
        if (setOwner(found, owner, deletes && !ofUser)) {
            var _ = client.resource(found).update();
        }
    }

    /** The operator's role lets it patch ConfigMaps, but not update them. */
    private void keepTrustedAuthorities() {
        ConfigMap found = get(ConfigMap.class, Names.trusted(name));
        if (found != null && Names.isOwned(found, cluster) && follow(found)) {
            ObjectMeta metadata = found.getMetadata();
            Map<String, Object> change = Map.of(
                    "resourceVersion", metadata.getResourceVersion(),
                    "ownerReferences", metadata.getOwnerReferences(),
                    "annotations", annotations(found));
            var _ = client.resource(found)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            client.getKubernetesSerialization().asJson(Map.of("metadata", change)));
        }
    }

    /** Changes the metadata as the policy says, and returns whether it differed. */
    private boolean follow(HasMetadata object) {
        boolean changed = setOwner(object, Names.owner(cluster), deletes);
        if (deletes || (!changed && Names.ARGO_KEEP.equals(annotations(object).get(Names.ARGO_SYNC_OPTIONS)))) {
            return changed;
        }
        object.setMetadata(object.getMetadata()
                .edit()
                .addToAnnotations(Names.ARGO_SYNC_OPTIONS, Names.ARGO_KEEP)
                .build());
        if (changed) {
            annotations(object).putIfAbsent(Names.USED_BY, cluster.getMetadata().getUid());
        }
        return true;
    }

    private boolean setOwner(HasMetadata object, OwnerReference owner, boolean owned) {
        if (object.hasOwnerReferenceFor(cluster) == owned) {
            return false;
        }
        List<OwnerReference> owners = new ArrayList<>(object.getMetadata().getOwnerReferences());
        owners.removeIf(other -> other.getUid().equals(owner.getUid()));
        if (owned) {
            owners.add(owner);
        }
        object.getMetadata().setOwnerReferences(owners);
        return true;
    }

    private static Map<String, String> annotations(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    }

    private <R extends HasMetadata> @Nullable R get(Class<R> type, String object) {
        return client.resources(type)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(object)
                .get();
    }
}
