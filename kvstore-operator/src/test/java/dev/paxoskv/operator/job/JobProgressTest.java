package dev.paxoskv.operator.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a job reports while Kubernetes waits to start its next pod. */
class JobProgressTest {
    @Test
    void quotesTheLatestFailedAttempt() {
        assertThat(text(6, failed(1), failed(3), failed(2))).contains("an attempt has failed: cause 3");
    }

    @Test
    void quotesNoAttemptIfAnotherRunsOrNoneFollows() {
        Pod running = Serialization.unmarshal("metadata: {}\nstatus: {phase: Running}", Pod.class);
        assertThat(text(6, failed(1), running)).isEmpty();
        assertThat(text(0, failed(1))).isEmpty();
    }

    private static Optional<String> text(int backoffLimit, Pod... pods) {
        Job job = Serialization.unmarshal("spec: {backoffLimit: " + backoffLimit + "}", Job.class);
        return JobProgress.of(job, List.of(pods))
                .betweenAttempts(job, List.of(pods))
                .map(JobProgress::text);
    }

    private static Pod failed(int attempt) {
        return Serialization.unmarshal("""
                metadata: {creationTimestamp: "2026-01-01T00:0%d:00Z"}
                status: {phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 1, message: cause %d}}}]}
                """.formatted(attempt, attempt), Pod.class);
    }
}
