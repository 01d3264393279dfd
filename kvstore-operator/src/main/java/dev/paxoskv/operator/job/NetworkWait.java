package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;

/**
 * An init container that waits until a job's pod reaches its cluster. A network plugin applies the members' policy to a new
 * pod only a moment after its start, and kube-router refuses its connections until then. The retries of the job do not help,
 * because each has a new pod.
 */
public final class NetworkWait {
    /**
     * The exit code 5 means that no endpoint serves; the oldest images lack the command. The script always succeeds, so that the
     * job's own command reports what is wrong.
     */
    private static final String SCRIPT =
            "for attempt in 1 2 3 4 5; do paxoskv health --timeout 2 \"$@\"; [ $? = 5 ] || break; sleep 2; done";

    /** A deleted pod begins no further attempt. */
    private static final String REPEAT =
            "trap 'exit 1' TERM; for attempt in 1 2 3 4; do paxoskv \"$@\" && exit; sleep 2; done; exec paxoskv \"$@\"";

    private NetworkWait() {}

    /** Lets an idempotent command repeat in its pod instead, which saves the start of a program where the network is ready. */
    public static Job byRepeating(Job job) {
        job.getSpec().getTemplate().getSpec().getContainers().getFirst().setCommand(List.of("sh", "-c", REPEAT, "sh"));
        return job;
    }

    /** Returns a {@link CommandJob} with the init container. With TLS, the job must have a login. */
    public static Job before(Job job, String cluster, boolean tls) {
        Container wait = new ContainerBuilder(
                        job.getSpec().getTemplate().getSpec().getContainers().getFirst())
                .withName("wait-for-network")
                .withCommand("sh", "-c", SCRIPT, "sh")
                .withArgs("--endpoints", CommandPod.endpoint(cluster, tls))
                .addAllToArgs(tls ? Access.LOGIN_OPTIONS : List.of())
                .build();
        return job.edit()
                .editSpec()
                .editTemplate()
                .editSpec()
                .withInitContainers(wait)
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
