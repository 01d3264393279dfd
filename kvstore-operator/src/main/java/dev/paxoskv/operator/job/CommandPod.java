package dev.paxoskv.operator.job;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.job.CommandJob.Mount;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A pod that runs one {@code paxoskv} command. It meets the Pod Security Standard <i>Restricted</i>, and cannot access the
 * Kubernetes API. Its termination message is the result of the command, or the end of its log if it fails.
 *
 * @param component the purpose of the pod, for a label
 * @param cluster the cluster whose HTTP port the pod may use
 * @param access the access to other systems
 */
public record CommandPod(
        String component,
        String cluster,
        Runner runner,
        ResourceRequirements resources,
        List<String> command,
        List<Mount> mounts,
        Access access) {

    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String LOGIN = "tls";
    private static final String BUCKET_CA = "bucket-ca";
    private static final String BUCKET_CA_PATH = "/etc/paxoskv/bucket-ca";
    private static final String CA_FILE = "ca.crt";
    private static final String ENCRYPTION = "encryption";
    private static final String ENCRYPTION_PATH = "/etc/paxoskv/encryption";
    private static final String KEY_FILE = "keys";
    private static final long MIN_HEAP_MIB = 64;

    public CommandPod {
        command = List.copyOf(command);
        mounts = List.copyOf(mounts);
    }

    /** Selects the pods of a cluster that have one purpose. */
    public static Map<String, String> selector(String cluster, String component) {
        return Map.of(CommandJob.CLIENT_OF, cluster, COMPONENT, component);
    }

    /** The URL of the cluster in the arguments. A copy of the pod in another namespace must not reach the original. */
    public static String endpoint(String cluster, boolean tls) {
        return Names.endpoint(cluster, "$(POD_NAMESPACE)", Names.HTTP_PORT, tls);
    }

    /** Renders the template, with a restart policy of Kubernetes. */
    public PodTemplateSpec template(String restartPolicy) {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .addToLabels(runner.labels())
                .addToAnnotations(runner.annotations())
                .addToLabels("app.kubernetes.io/name", "paxoskv")
                .addToLabels("app.kubernetes.io/instance", cluster)
                .addToLabels("app.kubernetes.io/managed-by", Names.MANAGER)
                .addToLabels(selector(cluster, component))
                .endMetadata()
                .withSpec(pod(restartPolicy))
                .build();
    }

    private PodSpec pod(String restartPolicy) {
        Affinity affinity = runner.nodes() == null
                ? null
                : new AffinityBuilder().withNodeAffinity(runner.nodes()).build();
        return new PodSpecBuilder()
                .withRestartPolicy(restartPolicy)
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
        if (access.encryption() != null) {
            inside.add(Mounts.of(ENCRYPTION, ENCRYPTION_PATH, true));
        }
        return new ContainerBuilder()
                .withName(component)
                .withImage(runner.image())
                .withImagePullPolicy(runner.pullPolicy())
                .withArgs(arguments())
                .withEnv(environment())
                .withEnvFrom(secret())
                .withResources(resources)
                .withSecurityContext(PodRestrictions.ofContainer())
                .withTerminationMessagePath(CommandJob.RESULT_FILE)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(inside)
                .build();
    }

    /** An image without encryption rejects the option. It would ignore a variable, and write plain text. */
    private List<String> arguments() {
        List<String> arguments = new ArrayList<>(command);
        if (access.encryption() != null) {
            arguments.addAll(List.of("--encryption-key-file", ENCRYPTION_PATH + "/" + KEY_FILE));
        }
        return arguments;
    }

    private List<EnvVar> environment() {
        List<EnvVar> environment = new ArrayList<>(heap());
        environment.addAll(access.environment());
        if (access.bucketCa() != null) {
            environment.add(new EnvVar("AWS_CA_BUNDLE", BUCKET_CA_PATH + "/" + CA_FILE, null));
        }
        environment.add(new EnvVarBuilder()
                .withName("POD_NAMESPACE")
                .withNewValueFrom()
                .withNewFieldRef("v1", "metadata.namespace")
                .endValueFrom()
                .build());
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
        OptionalLong limit = MemoryLimit.of(resources);
        if (limit.isEmpty()) {
            return List.of();
        }
        long mebibytes = Math.max(MIN_HEAP_MIB, limit.getAsLong() / 2 / (1 << 20));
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
        if (access.encryption() != null) {
            volumes.add(new VolumeBuilder()
                    .withName(ENCRYPTION)
                    .withNewSecret()
                    .withSecretName(access.encryption())
                    .endSecret()
                    .build());
        }
        return volumes;
    }
}
