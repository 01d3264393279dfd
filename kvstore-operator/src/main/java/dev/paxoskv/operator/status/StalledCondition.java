package dev.paxoskv.operator.status;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.observe.Observer;
import dev.paxoskv.operator.observe.Timers;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sets the condition that tells Flux, Helm and Argo CD that waiting does not help. They fail a deployment at once, so a problem
 * that may pass must first last for {@code updateStrategy.readyTimeout} with the same spec. Thread-safe.
 */
final class StalledCondition {
    static final String TYPE = "Stalled";

    private record Problem(
            String reason, String subject, @Nullable Long generation) {}

    private final Timers<Problem> timers = new Timers<>();

    /** Adds the condition to the others. By convention, it exists only while it is true. */
    List<Condition> addTo(List<Condition> others, Findings found, PaxosKVClusterStatus old, Instant now) {
        Long generation = others.getFirst().getObservedGeneration();
        List<Stall> stalls = new Stalls(found, others).all();
        Map<Problem, Duration> ages = timers.update(
                found.cluster().getMetadata().getUid(),
                stalls.stream()
                        .map(stall -> new Problem(stall.reason(), stall.subject(), generation))
                        .toList(),
                now);
        Duration timeout = Observer.readyTimeout(found.cluster());
        Predicate<Stall> lasts =
                stall -> ages.getOrDefault(new Problem(stall.reason(), stall.subject(), generation), Duration.ZERO)
                                .compareTo(timeout)
                        > 0;
        ConditionList conditions = new ConditionList(old.conditions(), generation, now);
        Optional<Condition> stalled = stalls.stream()
                .filter(stall -> stall.isCertain() || lasts.test(stall) || isReported(stall, generation, old))
                .findFirst()
                .map(stall -> conditions.set(TYPE, true, stall.reason(), stall.text()));
        return Stream.concat(others.stream(), stalled.stream()).toList();
    }

    /** The condition outlives a restart of the operator. */
    private static boolean isReported(Stall stall, @Nullable Long generation, PaxosKVClusterStatus old) {
        return old.conditions() != null
                && old.conditions().stream()
                        .anyMatch(known -> known.getType().equals(TYPE)
                                && known.getMessage().equals(stall.text())
                                && Objects.equals(known.getObservedGeneration(), generation));
    }
}
