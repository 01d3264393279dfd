package dev.paxoskv.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The names, labels and annotations of the objects of a cluster. */
public final class Names {

    /** The manager of the fields that the operator sets. */
    public static final String MANAGER = "paxoskv-operator";

    /** Label of all objects of a cluster: the name of its resource. */
    public static final String CLUSTER = "paxoskv.dev/cluster";

    /** Label of a Service: its role in the cluster. */
    public static final String SERVICE = "paxoskv.dev/service";

    /** Annotation of a claim: the id of the member that uses it. */
    public static final String MEMBER_ID = "paxoskv.dev/member-id";

    /** Annotation of a claim: the namespace in which its member runs. A copy of the claim keeps it. */
    public static final String NAMESPACE = "paxoskv.dev/namespace";

    /** Annotation of a claim: the bytes that the operator last requested for it. */
    public static final String REQUESTED = "paxoskv.dev/requested-bytes";

    /** Annotation of a claim and of its template: the storage class of the spec for which it was created or adopted. */
    public static final String STORAGE_CLASS = "paxoskv.dev/storage-class";

    /** Annotation of a claim: the UID of the last known pod of this member. */
    public static final String POD_UID = "paxoskv.dev/pod-uid";

    /**
     * Annotation of a claim or credential that keeps Argo CD from deleting it. With tracking by labels, Argo CD regards it as
     * part of the application that has the name of the cluster.
     */
    public static final String ARGO_SYNC_OPTIONS = "argocd.argoproj.io/sync-options";

    /** The value of {@link #ARGO_SYNC_OPTIONS}. */
    public static final String ARGO_KEEP = "Prune=false,Delete=false";

    /** Annotation of a credential: the UID of the resource that used it last. */
    public static final String USED_BY = "paxoskv.dev/used-by";

    /** Annotation of an applied object: the digest of the applied content. */
    public static final String APPLIED = "paxoskv.dev/applied";

    /** Annotation of the StatefulSet: the digest of the part of the spec that its template was created from. */
    public static final String POD_SPEC = "paxoskv.dev/pod-spec";

    /** Annotation of the StatefulSet: the version and the defaults of the code that created its template. */
    public static final String RENDERING = "paxoskv.dev/rendering";

    /** Annotation of a claim that was created for a restore: the UID of the resource that requested it. */
    public static final String RESTORE_OF = "paxoskv.dev/restore-of";

    /** Annotation of a claim with a restored backup, and of the restore job: the id of the new cluster. */
    public static final String RESTORED = "paxoskv.dev/restored";

    /** Annotation of the pods of members that support TLS: optional or required. */
    public static final String TLS = "paxoskv.dev/tls";

    public static final int PEER_PORT = 3000;
    public static final int HTTP_PORT = 4000;
    public static final int GRPC_PORT = 5000;
    public static final int ARCHIVER_PORT = 9090;

    private static final Pattern ORDINAL = Pattern.compile("-(0|[1-9][0-9]{0,3})$");

    /** The label of a Kubernetes node that names its zone. */
    public static final String ZONE = "topology.kubernetes.io/zone";

    /** The component label of the jobs of a recovery. */
    public static final String RECOVERY = "recovery";

    private Names() {}

    public static Map<String, String> labels(String cluster) {
        return Map.of(
                "app.kubernetes.io/name",
                "paxoskv",
                "app.kubernetes.io/instance",
                cluster,
                "app.kubernetes.io/component",
                "node",
                "app.kubernetes.io/managed-by",
                MANAGER,
                CLUSTER,
                cluster);
    }

    /** The owner reference to a cluster. Kubernetes deletes the object with its owner. */
    public static OwnerReference owner(HasMetadata cluster) {
        return new OwnerReferenceBuilder()
                .withApiVersion(cluster.getApiVersion())
                .withKind(cluster.getKind())
                .withName(cluster.getMetadata().getName())
                .withUid(cluster.getMetadata().getUid())
                .withController(true)
                .build();
    }

    /**
     * Whether an object belongs to a cluster. This includes objects with the labels of the cluster that lost their owner.
     * This happens to retained credentials, if the resource was deleted without its objects, or if a backup of the Kubernetes objects was restored.
     */
    public static boolean isOwned(HasMetadata object, HasMetadata cluster) {
        ObjectMeta metadata = object.getMetadata();
        boolean labeled = metadata.getLabels() != null
                && metadata.getLabels()
                        .entrySet()
                        .containsAll(labels(cluster.getMetadata().getName()).entrySet());
        return object.hasOwnerReferenceFor(cluster)
                || (labeled
                        && metadata.getOwnerReferences().stream()
                                .noneMatch(owner -> Boolean.TRUE.equals(owner.getController())));
    }

    /** The stage of TLS of a pod or a template. Null if its member does not support TLS. */
    public static @Nullable String tls(ObjectMeta metadata) {
        return metadata.getAnnotations() == null
                ? null
                : metadata.getAnnotations().get(TLS);
    }

    /** Selects the pods, claims and all other objects of a cluster. */
    public static Map<String, String> selector(String cluster) {
        return Map.of(CLUSTER, cluster);
    }

    public static String pod(String cluster, int ordinal) {
        return cluster + "-" + ordinal;
    }

    public static String claim(String cluster, int ordinal) {
        return "data-" + cluster + "-" + ordinal;
    }

    public static String peers(String cluster) {
        return cluster + "-peers";
    }

    public static String formed(String cluster) {
        return cluster + "-formed";
    }

    /** The job of a recovery. Its name contains only a part of the id, because it may have at most 63 characters. */
    public static String recovery(String cluster, String newClusterId) {
        return cluster + "-recovery-" + newClusterId.substring(0, 8);
    }

    /** The job that reads a volume during a recovery. */
    public static String reading(String cluster, String newClusterId, int ordinal) {
        return cluster + "-volume-" + newClusterId.substring(0, 8) + "-" + ordinal;
    }

    /** The Secret with the certificate that the members use. */
    public static String nodeTls(String cluster) {
        return cluster + "-node-tls";
    }

    /** The Secret with the client certificate of the user root. The operator and its jobs log in with it. */
    public static String rootTls(String cluster) {
        return cluster + "-root-tls";
    }

    /** The Secret with which applications log in. */
    public static String app(String cluster) {
        return cluster + "-app";
    }

    /** The Secret with the private key of the authority that the operator creates for a cluster. */
    public static String authority(String cluster) {
        return cluster + "-ca-key";
    }

    /** The ConfigMap with the authorities that clients need to trust. */
    public static String trusted(String cluster) {
        return cluster + "-ca";
    }

    /** The certificate requested from cert-manager, and the Secret that it is written to. */
    public static String requested(String cluster) {
        return cluster + "-cert-manager";
    }

    /** The Deployment of the archiver, its Service and its NetworkPolicy. */
    public static String archiver(String cluster) {
        return cluster + "-archiver";
    }

    public static String restore(String cluster) {
        return cluster + "-restore";
    }

    /** The host name of a pod for the other members. It resolves even if the pod is not ready. */
    public static String host(String cluster, int ordinal, String namespace) {
        return pod(cluster, ordinal) + "." + domain(cluster, namespace);
    }

    /** The domain of the pods: the part of their host names after the name of the pod. */
    public static String domain(String cluster, String namespace) {
        return peers(cluster) + "." + namespace + ".svc";
    }

    /** The URL of a port for clients inside of Kubernetes. */
    public static String endpoint(String cluster, String namespace, int port, boolean tls) {
        return (tls ? "https://" : "http://") + cluster + "." + namespace + ".svc:" + port;
    }

    /** The ordinal in the name of a pod; -1 if the name does not belong to this cluster. */
    public static int ordinalOfPod(String cluster, String name) {
        return ordinal(cluster, name);
    }

    /** The ordinal in the name of a claim; -1 if the name does not belong to this cluster. */
    public static int ordinalOfClaim(String cluster, String name) {
        return ordinal("data-" + cluster, name);
    }

    /** Returns a number, because "-9" sorts after "-10" as text. */
    private static int ordinal(String prefix, String name) {
        Matcher matcher = ORDINAL.matcher(name);
        boolean ours = matcher.find() && name.substring(0, matcher.start()).equals(prefix);
        return ours ? Integer.parseInt(matcher.group(1)) : -1;
    }
}
