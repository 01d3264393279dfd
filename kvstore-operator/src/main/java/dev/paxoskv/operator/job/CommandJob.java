package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job that runs one {@code paxoskv} command in a {@link CommandPod}.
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

    private static final int RETRIES = 3;

    public CommandJob {
        command = List.copyOf(command);
        mounts = List.copyOf(mounts);
    }

    /** The volume of a claim, and its path in the container. */
    public record Mount(String volume, String claim, String path, boolean readOnly) {}

    /** Renders the Kubernetes Job. */
    public Job build() {
        PodTemplateSpec template =
                new CommandPod(component, cluster, runner, resources, command, mounts, access).template("Never");
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(runner.annotations())
                .withOwnerReferences(owner)
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(RETRIES)
                .withActiveDeadlineSeconds(timeoutSeconds)
                .withTtlSecondsAfterFinished(keptSeconds)
                .withSuspend(suspended ? true : null)
                .withTemplate(template)
                .endSpec()
                .build();
    }
}
