package dev.paxoskv.operator.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Simulates the Deployment controller and the kubelet for the archiver of the cluster demo. */
final class ArchiverPods {

    private final OperatorHarness<?> world;
    private final Function<Pod, String> start;

    private @Nullable PodTemplateSpec template;
    private @Nullable Pod pod;

    /** How many pods were created. */
    int created;

    /**
     * Creates a controller without pods.
     *
     * @param start starts the container of a pod, and returns its address
     */
    ArchiverPods(OperatorHarness<?> world, Function<Pod, String> start) {
        this.world = world;
        this.start = start;
    }

    @Nullable Deployment deployment() {
        return world.client
                .apps()
                .deployments()
                .inNamespace(world.namespace)
                .withName("demo-archiver")
                .get();
    }

    Pod pod() {
        return Objects.requireNonNull(pod);
    }

    boolean runs() {
        return pod != null;
    }

    /** Runs this controller and those of the harness until the condition holds. */
    void until(String what, BooleanSupplier condition) {
        world.until(what, () -> {
            step();
            return condition.getAsBoolean();
        });
    }

    private void step() {
        Deployment deployment = deployment();
        PodTemplateSpec wanted = deployment == null || deployment.getSpec().getReplicas() == 0
                ? null
                : deployment.getSpec().getTemplate();
        if (Objects.equals(wanted, template)) {
            return;
        }
        if (pod != null) {
            world.nodes.stop(pod.getStatus().getPodIP());
            var _ = world.client.resource(pod).withGracePeriod(0).delete();
            pod = null;
        }
        template = wanted;
        if (wanted != null) {
            create(wanted);
        }
    }

    private void create(PodTemplateSpec from) {
        Pod made = world.client
                .resource(new PodBuilder()
                        .withNewMetadataLike(from.getMetadata())
                        .withName("demo-archiver-" + ++created)
                        .withNamespace(world.namespace)
                        .endMetadata()
                        .withSpec(from.getSpec())
                        .build())
                .create();
        pod = made;
        report(new PodStatusBuilder()
                .withPhase("Running")
                .withPodIP(start.apply(made))
                .build());
    }

    /** Sets the status of the pod. */
    void report(PodStatus status) {
        pod = world.client
                .resource(new PodBuilder(pod()).withStatus(status).build())
                .updateStatus();
    }
}
