package dev.paxoskv.operator.job;

import dev.paxoskv.operator.Rejection;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Reads warning events. Only they say why a StatefulSet or a job creates no pod, or why a pod gets no volume. */
public final class Warnings {
    private static final long MOST_EVENTS = 500;
    private static final int LONGEST = 700;

    /** The status of a job has these too, and they would hide their cause. */
    private static final Set<String> ENDS = Set.of("DeadlineExceeded", "BackoffLimitExceeded");

    private Warnings() {}

    /** Quotes the latest warning about an object. If the events cannot be read, says so instead. */
    public static Optional<String> latest(KubernetesClient client, HasMetadata object) {
        try {
            return client
                    .v1()
                    .events()
                    .inNamespace(object.getMetadata().getNamespace())
                    .withField("involvedObject.uid", object.getMetadata().getUid())
                    .list(new ListOptionsBuilder().withLimit(MOST_EVENTS).build())
                    .getItems()
                    .stream()
                    .filter(event ->
                            "Warning".equals(event.getType()) && !ENDS.contains(String.valueOf(event.getReason())))
                    .max(Comparator.comparing(Warnings::time))
                    .map(event -> "the latest warning is " + event.getReason() + ": " + event.getMessage())
                    .map(text -> text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...");
        } catch (KubernetesClientException e) {
            return Optional.of("the operator cannot read the events: " + Rejection.text(e));
        }
    }

    private static String time(Event event) {
        return Objects.requireNonNullElse(
                event.getLastTimestamp(), event.getMetadata().getCreationTimestamp());
    }
}
