package dev.paxoskv.operator.job;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A job that runs one {@code paxoskv} command. Its pod meets the Pod Security Standard <i>Restricted</i>, and cannot access
 * the Kubernetes API. The termination message of the pod is the result of the command, or the end of its log if it fails.
 *
 * @param component the purpose of the job, for a label
 * @param cluster the cluster whose HTTP port the job may use
 * @param access the access to other systems
 * @param timeoutSeconds the time limit for all attempts together; null for no limit
 * @param keptSeconds how long Kubernetes keeps the finished job; null to keep it as long as its owner
 * @param suspended whether to create the job without starting it
 */
public record CommandJob(
        String name,
        String namespace,
        String component,
        String cluster,
        OwnerReference owner,
        Runner runner,
        ResourceRequirements resources,
        List<String> command,
        List<Mount> mounts,
        Access access,
        @Nullable Long timeoutSeconds,
        @Nullable Integer keptSeconds,
        boolean suspended) {

    /** The label by which the NetworkPolicy accepts pods of jobs. They do not have the labels of members. */
    public static final String CLIENT_OF = "paxoskv.dev/client-of";

    /** The file in the container whose content Kubernetes copies to the status of the pod. */
    public static final String RESULT_FILE = "/dev/termination-log";

    /**
     * The retention time of finished restore and recovery jobs in Kubernetes. It is short, because their pods use
     * claims.
     */
    public static final int KEPT_SECONDS = 600;

    private static final String LOGIN = "tls";
    private static final String BUCKET_CA = "bucket-ca";
    private static final String BUCKET_CA_PATH = "/etc/paxoskv/bucket-ca";
    private static final String CA_FILE = "ca.crt";
    private static final int RETRIES = 3;
    private static final long MIN_HEAP_MIB = 64;

    public CommandJob {
        command = List.copyOf(command);
        mounts = List.copyOf(mounts);
    }

    /** The volume of a claim, and its path in the container. */
    public record Mount(String volume, String claim, String path, boolean readOnly) {}

    /** Renders the Kubernetes Job. */
    public Job build() {
        Map<String, String> labels = Map.of(
                "app.kubernetes.io/name",
                "paxoskv",
                "app.kubernetes.io/instance",
                cluster,
                "app.kubernetes.io/component",
                component,
                "app.kubernetes.io/managed-by",
                Names.MANAGER,
                CLIENT_OF,
                cluster);
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(labels)
                .withOwnerReferences(owner)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(RETRIES)
                .withActiveDeadlineSeconds(timeoutSeconds)
                .withTtlSecondsAfterFinished(keptSeconds)
                .withSuspend(suspended ? true : null)
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withSpec(pod())
                .endTemplate()
                .endSpec()
                .build();
    }

    private PodSpec pod() {
        Affinity affinity = runner.nodes() == null
                ? null
                : new AffinityBuilder().withNodeAffinity(runner.nodes()).build();
        return new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withServiceAccountName(access.serviceAccount())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withSecurityContext(runner.securityContext())
                .withImagePullSecrets(runner.pullSecrets())
                .withNodeSelector(runner.nodeSelector())
                .withAffinity(affinity)
                .withTolerations(runner.tolerations())
                .withPriorityClassName(runner.priorityClassName())
                .withContainers(container())
                .withVolumes(volumes())
                .build();
    }

    private Container container() {
        List<VolumeMount> inside = new ArrayList<>();
        mounts.forEach(mount -> inside.add(Mounts.of(mount.volume(), mount.path(), mount.readOnly())));
        inside.add(Mounts.of("tmp", "/tmp", false));
        if (access.login() != null) {
            inside.add(Mounts.of(LOGIN, Access.LOGIN_PATH, true));
        }
        if (access.bucketCa() != null) {
            inside.add(Mounts.of(BUCKET_CA, BUCKET_CA_PATH, true));
        }
        return new ContainerBuilder()
                .withName(component)
                .withImage(runner.image())
                .withImagePullPolicy(runner.pullPolicy())
                .withArgs(command)
                .withEnv(environment())
                .withEnvFrom(secret())
                .withResources(resources)
                .withSecurityContext(PodRestrictions.ofContainer())
                .withTerminationMessagePath(RESULT_FILE)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(inside)
                .build();
    }

    private List<EnvVar> environment() {
        List<EnvVar> environment = new ArrayList<>(heap());
        environment.addAll(access.environment());
        if (access.bucketCa() != null) {
            environment.add(new EnvVar("AWS_CA_BUNDLE", BUCKET_CA_PATH + "/" + CA_FILE, null));
        }
        return environment;
    }

    private List<EnvFromSource> secret() {
        return access.secret() == null
                ? List.of()
                : List.of(new EnvFromSourceBuilder()
                        .withNewSecretRef()
                        .withName(access.secret())
                        .endSecretRef()
                        .build());
    }

    /** Limits the heap to half of the container's memory limit. Without a limit, the launcher's default applies. */
    private List<EnvVar> heap() {
        Quantity limit =
                resources.getLimits() == null ? null : resources.getLimits().get("memory");
        if (limit == null) {
            return List.of();
        }
        long mebibytes = Math.max(MIN_HEAP_MIB, limit.getNumericalAmount().longValue() / 2 / (1 << 20));
        return List.of(new EnvVar("PAXOSKV_JAVA_OPTS", "-Xmx" + mebibytes + "m", null));
    }

    private List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>();
        mounts.forEach(mount -> volumes.add(new VolumeBuilder()
                .withName(mount.volume())
                .withNewPersistentVolumeClaim(mount.claim(), mount.readOnly() ? true : null)
                .build()));
        volumes.add(new VolumeBuilder()
                .withName("tmp")
                .withEmptyDir(new EmptyDirVolumeSource())
                .build());
        if (access.login() != null) {
            volumes.add(new VolumeBuilder()
                    .withName(LOGIN)
                    .withNewSecret()
                    .withSecretName(access.login())
                    .endSecret()
                    .build());
        }
        if (access.bucketCa() != null) {
            // Only this key, because such Secrets often also have the private key of the service.
            volumes.add(new VolumeBuilder()
                    .withName(BUCKET_CA)
                    .withNewSecret()
                    .withSecretName(access.bucketCa())
                    .withItems(new KeyToPath(CA_FILE, null, CA_FILE))
                    .endSecret()
                    .build());
        }
        return volumes;
    }
}
