package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.plan.MissingPods;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the pods that a StatefulSet does not create, for example because of a quota or an admission policy. Thread-safe. */
final class PodCreation {
    /** Each restart leaves a short gap, and the first attempts can fail while a claim or a service account changes. */
    private static final Duration USUAL_GAP = Duration.ofSeconds(10);

    /** A change of the StatefulSet may be the cure, so it gets the whole time again. */
    private record Gap(int ordinal, @Nullable Long generation) {}

    private final Timers<Gap> gaps = new Timers<>();

    /** Null unless pods are late, or have been missing for a while and Kubernetes says why. */
    @Nullable MissingPods missing(StatefulSet set, Set<Integer> existing, Duration timeout, ClusterObjects objects, Instant now) {
        int first = ObjectViews.firstOrdinal(set);
        List<Gap> missing = IntStream.range(
                        first, first + Objects.requireNonNullElse(set.getSpec().getReplicas(), 1))
                .filter(ordinal -> !existing.contains(ordinal))
                .limit(PaxosKVClusterSpec.MAX_REPLICAS)
                .mapToObj(ordinal -> new Gap(ordinal, set.getMetadata().getGeneration()))
                .toList();
        Duration longest = gaps.update(set.getMetadata().getUid(), missing, now).values().stream()
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        if (longest.compareTo(USUAL_GAP) < 0) {
            return null;
        }
        boolean late = longest.compareTo(timeout) > 0;
        Optional<String> warning = objects.warningOf(set);
        String pods = missing.stream()
                .map(gap -> Names.pod(set.getMetadata().getName(), gap.ordinal()))
                .collect(Collectors.joining(", "));
        return late || warning.isPresent()
                ? new MissingPods(
                        "the StatefulSet has not created " + pods + "; "
                                + warning.orElse("Kubernetes reports no reason"),
                        late)
                : null;
    }
}
