package dev.paxoskv.node.tools.undo.kubernetes;

import static dev.paxoskv.node.tools.undo.kubernetes.Fields.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;

/** How a workload goes on after its return. A time is {@link Instant#MAX} if there is none. */
sealed interface Run {
    /** Its controller keeps creating pods or Jobs. */
    record Continuous() implements Run {}

    /** A Job or pod that has ended. Kubernetes deletes it when it expires. */
    record Finished(Instant expiry) implements Run {}

    /** A Job or pod that runs again, and fails at its deadline. */
    record Unfinished(Instant deadline) implements Run {}

    /** A pod that Kubernetes would not start again. */
    record Unrepeatable(String reason) implements Run {}

    static Run ofJob(JsonNode job) {
        if (!hasEnded(job)) {
            return new Unfinished(job.at("/spec/suspend").asBoolean() ? Instant.MAX : deadlineOf(job));
        }
        return new Finished(conditions(job, Set.of("Complete", "Failed"))
                .map(end -> Fields.after(end.path("lastTransitionTime"), job.at("/spec/ttlSecondsAfterFinished")))
                .findFirst()
                .orElse(Instant.MAX));
    }

    static Run ofPod(JsonNode pod) {
        if (hasEnded(pod)) {
            return new Finished(Instant.MAX);
        }
        // The kubelet takes a container that was running and is missing for one that has failed.
        boolean hasStarted = text(pod, "/status/phase").equals("Running")
                || Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                        .flatMap(statuses -> Fields.all(pod, statuses + "/[]/state/running"))
                        .findAny()
                        .isPresent();
        if (hasStarted && text(pod, "/spec/restartPolicy").equals("Never")) {
            return new Unrepeatable("it was running with the restartPolicy Never, so it would fail at once");
        }
        // The controller of ResourceClaims remembers deleted pods, and only the scheduler allocates devices.
        if (!text(pod, "/spec/nodeName").isEmpty()
                && !pod.at("/spec/resourceClaims").isEmpty()) {
            return new Unrepeatable(
                    "Kubernetes would free its devices, and gives none to a pod that has a node already");
        }
        return new Unfinished(deadlineOf(pod));
    }

    /** A pod says so in its phase, and a Job in a condition. */
    static boolean hasEnded(JsonNode object) {
        Set<String> ends = Set.of("Succeeded", "Failed", "Complete", "SuccessCriteriaMet", "FailureTarget");
        return ends.contains(text(object, "/status/phase"))
                || conditions(object, ends).findAny().isPresent();
    }

    private static Stream<JsonNode> conditions(JsonNode object, Set<String> types) {
        return Fields.all(object, "/status/conditions/[]")
                .filter(each -> types.contains(text(each, "/type"))
                        && text(each, "/status").equals("True"));
    }

    private static Instant deadlineOf(JsonNode object) {
        return Fields.after(object.at("/status/startTime"), object.at("/spec/activeDeadlineSeconds"));
    }
}
