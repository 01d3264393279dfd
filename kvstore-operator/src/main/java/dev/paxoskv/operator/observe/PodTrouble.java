package dev.paxoskv.operator.observe;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes why a pod does not work, as Kubernetes reports it: not scheduled, or a container does not run. */
public final class PodTrouble {

    private static final int LIMIT = 300;

    /** Normal states of a container before it runs. */
    private static final Set<String> USUAL = Set.of("ContainerCreating", "PodInitializing");

    private PodTrouble() {}

    /**
     * Describes the problem of a pod; null if Kubernetes reports none.
     *
     * @param silent the node of the pod does not answer
     */
    public static @Nullable String of(Pod pod, boolean silent) {
        if (pod.getStatus() == null) {
            return null;
        }
        if (silent) {
            return "node " + pod.getSpec().getNodeName();
        }
        return Stream.of(notScheduled(pod).stream(), initContainers(pod), containers(pod))
                .flatMap(Function.identity())
                .findFirst()
                .map(text -> text.length() <= LIMIT ? text : text.substring(0, LIMIT) + "...")
                .orElse(null);
    }

    private static Optional<String> notScheduled(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition ->
                        "PodScheduled".equals(condition.getType()) && "False".equals(condition.getStatus()))
                .findFirst()
                .map((PodCondition condition) -> sentence(condition.getReason(), condition.getMessage()));
    }

    /** A pod starts its other containers only after these have succeeded. */
    private static Stream<String> initContainers(Pod pod) {
        return pod.getStatus().getInitContainerStatuses().stream()
                .filter(container -> !hasSucceeded(container))
                .flatMap(container -> of(container).map(text -> "init container " + container.getName() + ": " + text));
    }

    private static boolean hasSucceeded(ContainerStatus container) {
        return container.getState() != null
                && container.getState().getTerminated() != null
                && Integer.valueOf(0)
                        .equals(container.getState().getTerminated().getExitCode());
    }

    private static Stream<String> containers(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream().flatMap(PodTrouble::of);
    }

    private static Stream<String> of(ContainerStatus container) {
        return Stream.concat(
                Stream.ofNullable(container.getState()).flatMap(PodTrouble::of),
                Stream.ofNullable(container.getLastState())
                        .map(ContainerState::getTerminated)
                        .flatMap(Stream::ofNullable)
                        .map(PodTrouble::ended));
    }

    private static Stream<String> of(ContainerState state) {
        ContainerStateWaiting waiting = state.getWaiting();
        if (waiting != null && waiting.getReason() != null && !USUAL.contains(waiting.getReason())) {
            return Stream.of(sentence(waiting.getReason(), waiting.getMessage()));
        }
        return Stream.ofNullable(state.getTerminated()).map(PodTrouble::ended);
    }

    private static String ended(ContainerStateTerminated terminated) {
        return "its container ended with exit code " + terminated.getExitCode() + ", "
                + sentence(terminated.getReason(), terminated.getMessage());
    }

    private static String sentence(@Nullable String reason, @Nullable String message) {
        String word = reason == null || reason.isEmpty() ? "Unknown" : reason;
        return message == null || message.isEmpty() ? word : word + ": " + message;
    }
}
