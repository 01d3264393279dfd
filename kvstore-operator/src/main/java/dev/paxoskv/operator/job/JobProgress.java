package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of a job, read from the job and its pods.
 *
 * @param end how the job ended
 * @param text for a running job, why its pod does not start, or empty. For a successful job, the termination message of
 *     its pod. For a failed job, the cause
 */
public record JobProgress(End end, String text) {

    private static final int LONGEST = 1_500;

    /** The result of a job. */
    public enum End {
        NOT_YET,
        DONE,
        FAILED
    }

    /** Reads the progress from the API server. Also asks the events if no pod runs, and no pod says why. */
    public static JobProgress read(KubernetesClient client, Job job) {
        String namespace = job.getMetadata().getNamespace();
        String name = job.getMetadata().getName();
        List<Pod> pods = client.pods()
                .inNamespace(namespace)
                .withLabel("job-name", name)
                .list()
                .getItems();
        JobProgress progress = of(job, pods);
        return progress.unexplained(job, pods)
                .flatMap(object -> Warnings.latest(client, object))
                .map(warning -> new JobProgress(
                        progress.end,
                        (progress.text.isEmpty() ? "no pod of the job runs" : progress.text) + "; " + warning
                                + "; see kubectl -n " + namespace + " describe job " + name))
                .or(() -> progress.betweenAttempts(job, pods))
                .orElse(progress);
    }

    /** Kubernetes waits longer before each new pod, so the job itself fails only after minutes. */
    Optional<JobProgress> betweenAttempts(Job job, List<Pod> pods) {
        boolean waits = end == End.NOT_YET
                && !Objects.equals(job.getSpec().getBackoffLimit(), 0)
                && pods.stream().allMatch(pod -> hasPhase(pod, "Failed"));
        return message(latestFirst(pods), false)
                .filter(_ -> waits)
                .map(cause -> new JobProgress(end, "an attempt has failed: " + cut(cause)));
    }

    /** The job if it lacks a pod, or its pod if that waits without a reason. */
    private Optional<HasMetadata> unexplained(Job job, List<Pod> pods) {
        if (end == End.FAILED && pods.isEmpty()) {
            return Optional.of(job);
        }
        if (end != End.NOT_YET
                || !text.isEmpty()
                || Boolean.TRUE.equals(job.getSpec().getSuspend())) {
            return Optional.empty();
        }
        return pods.stream().allMatch(pod -> hasPhase(pod, "Failed"))
                ? Optional.of(job)
                : pods.stream()
                        .filter(pod -> hasPhase(pod, "Pending"))
                        .findFirst()
                        .map(HasMetadata.class::cast);
    }

    private static boolean hasPhase(Pod pod, String phase) {
        return pod.getStatus() != null && phase.equals(pod.getStatus().getPhase());
    }

    /** Reads the progress of a job from the job and its pods. */
    public static JobProgress of(Job job, List<Pod> pods) {
        List<Pod> latestFirst = latestFirst(pods);
        if (has(job, "Complete")) {
            return new JobProgress(End.DONE, message(latestFirst, true).orElse(""));
        }
        if (has(job, "Failed")) {
            String why = message(latestFirst, false)
                    .or(() ->
                            latestFirst.stream().flatMap(JobProgress::obstacles).findFirst())
                    .map(words -> reason(job) + ": " + words)
                    .orElse(reason(job));
            return new JobProgress(End.FAILED, cut(why));
        }
        String obstacle =
                latestFirst.stream().flatMap(JobProgress::obstacles).findFirst().orElse("");
        return new JobProgress(End.NOT_YET, cut(obstacle));
    }

    private static List<Pod> latestFirst(List<Pod> pods) {
        return pods.stream()
                .sorted(Comparator.comparing((Pod pod) ->
                                Objects.requireNonNullElse(pod.getMetadata().getCreationTimestamp(), ""))
                        .reversed())
                .toList();
    }

    private static boolean has(Job job, String type) {
        return conditions(job).anyMatch(condition -> type.equals(condition.getType()));
    }

    private static Stream<io.fabric8.kubernetes.api.model.batch.v1.JobCondition> conditions(Job job) {
        return job.getStatus() == null
                ? Stream.empty()
                : job.getStatus().getConditions().stream().filter(condition -> "True".equals(condition.getStatus()));
    }

    private static String reason(Job job) {
        return conditions(job)
                .filter(condition -> "Failed".equals(condition.getType()))
                .map(condition -> Objects.requireNonNullElse(condition.getReason(), "Failed"))
                .findFirst()
                .orElse("Failed");
    }

    private static Optional<String> message(List<Pod> pods, boolean succeeded) {
        return pods.stream()
                .flatMap(JobProgress::containers)
                .map(ContainerStatus::getState)
                .filter(state -> state != null && state.getTerminated() != null)
                .map(ContainerState::getTerminated)
                .filter(ended -> Objects.equals(ended.getExitCode(), 0) == succeeded)
                .map(ended -> Objects.requireNonNullElse(ended.getMessage(), "").strip())
                .filter(message -> !message.isEmpty())
                .findFirst();
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return pod.getStatus() == null ? Stream.empty() : pod.getStatus().getContainerStatuses().stream();
    }

    /** Those of {@link NetworkWait} and of a service mesh. */
    private static Stream<ContainerStatus> initContainers(Pod pod) {
        return pod.getStatus() == null ? Stream.empty() : pod.getStatus().getInitContainerStatuses().stream();
    }

    /** The messages from Kubernetes that say why a pod does not start. */
    private static Stream<String> obstacles(Pod pod) {
        Stream<String> waiting = Stream.concat(initContainers(pod), containers(pod))
                .filter(container -> container.getState() != null
                        && container.getState().getWaiting() != null
                        && container.getState().getWaiting().getMessage() != null)
                .map(JobProgress::whyWaiting);
        Stream<String> unscheduled = pod.getStatus() == null
                ? Stream.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> "PodScheduled".equals(condition.getType()))
                        .filter(condition -> "False".equals(condition.getStatus()) && condition.getMessage() != null)
                        .map(PodCondition::getMessage);
        return Stream.concat(waiting, unscheduled);
    }

    /** A container that restarts in its pod has left the cause in its last state. */
    private static String whyWaiting(ContainerStatus container) {
        var waiting = container.getState().getWaiting();
        return waiting.getReason() + ": "
                + Optional.ofNullable(container.getLastState())
                        .map(ContainerState::getTerminated)
                        .map(ended -> ended.getMessage())
                        .orElse(waiting.getMessage());
    }

    private static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(text.length() - LONGEST);
    }
}
