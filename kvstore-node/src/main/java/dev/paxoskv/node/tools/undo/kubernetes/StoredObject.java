package dev.paxoskv.node.tools.undo.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.paxoskv.node.data.kubernetes.KubernetesObject;
import dev.paxoskv.node.tools.undo.kubernetes.Allocations.Allocation;
import dev.paxoskv.node.tools.undo.kubernetes.References.Reference;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What a plan needs to know of an object. It is much smaller than the value.
 *
 * @param uid empty if the value is encrypted or cannot be decoded; nothing else is known then
 * @param version of the API in which it is stored, such as {@code v1}
 * @param finalizer one that may have removed something outside the store; empty if there is none
 */
record StoredObject(
        ObjectKey key,
        String uid,
        String version,
        boolean isTerminating,
        List<Owner> owners,
        String finalizer,
        KindFields kindFields,
        List<Reference> references,
        List<Allocation> allocations) {

    /** These only delay a deletion, or the plan itself checks what they remove. */
    private static final Set<String> HARMLESS_FINALIZERS = Set.of(
            "orphan",
            "foregroundDeletion",
            "batch.kubernetes.io/job-tracking",
            "customresourcecleanup.apiextensions.k8s.io",
            "gateway-exists-finalizer.gateway.networking.k8s.io",
            "kubernetes.io/pvc-protection",
            "kubernetes.io/vac-protection",
            "networking.k8s.io/service-cidr-finalizer",
            "provisioner.storage.kubernetes.io/cloning-protection",
            "resource.kubernetes.io/delete-protection",
            "service.kubernetes.io/load-balancer-cleanup",
            "snapshot.storage.kubernetes.io/pvc-as-source-protection",
            "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection",
            "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection");

    /** An owner reference. The owner is cluster-wide, or in the namespace of its dependent. */
    record Owner(String uid, String kind, String name) {
        /** Whether an object with this name may be the owner. Without its UID, only the plural of the kind tells. */
        boolean matches(StoredObject object) {
            String stem = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "");
            return object.isReadable()
                    ? object.uid().equals(uid)
                    : object.key().resource().startsWith(stem);
        }

        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    static StoredObject of(ObjectKey key, byte[] value) {
        JsonNode tree =
                KubernetesObject.decode(value).map(KubernetesObject::tree).orElse(MissingNode.getInstance());
        JsonNode metadata = tree.path("metadata");
        String uid = metadata.path("uid").asText();
        String apiVersion = tree.path("apiVersion").asText();
        KindFields kindFields = uid.isEmpty() ? KindFields.NONE : KindFields.of(key.resource(), tree);
        return new StoredObject(
                key,
                uid,
                apiVersion.substring(apiVersion.indexOf('/') + 1),
                metadata.hasNonNull("deletionTimestamp"),
                metadata.path("ownerReferences")
                        .valueStream()
                        .map(owner -> new Owner(
                                owner.path("uid").asText(),
                                owner.path("kind").asText(),
                                owner.path("name").asText()))
                        .toList(),
                metadata.path("finalizers")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(name -> !HARMLESS_FINALIZERS.contains(name))
                        .findFirst()
                        .orElse(""),
                kindFields,
                kindFields instanceof KindFields.Recreated ? List.of() : References.of(key, tree, kindFields),
                Allocations.of(key.resource(), tree));
    }

    boolean isReadable() {
        return !uid.isEmpty();
    }

    boolean isSameAs(StoredObject other) {
        return isReadable() && uid.equals(other.uid);
    }

    /** A plan has one object for each key. */
    @Override
    public int hashCode() {
        return key.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredObject that && key.equals(that.key) && uid.equals(that.uid);
    }
}
