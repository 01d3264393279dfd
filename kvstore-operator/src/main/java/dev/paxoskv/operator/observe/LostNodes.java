package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.api.v1alpha1.ReplacementSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds volumes whose Kubernetes nodes no longer exist, if the spec requests automatic replacements.
 *
 * <p>A node may return under its name. So this class remembers since when each node is missing. A new operator starts again,
 * which only delays a replacement. Thread-safe.
 */
final class LostNodes {

    private static final Duration REPLACE_AFTER = Duration.ofMinutes(30);

    /** The operator counts from the beginning for claims that it has forgotten. */
    private static final int MAX_REMEMBERED = 10_000;

    /** Since when the nodes of a claim are missing, by its UID. */
    private final Map<String, Instant> missing = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Instant> eldest) {
            return size() > MAX_REMEMBERED;
        }
    });

    /**
     * The nodes of a cluster's volumes.
     *
     * @param lost the ordinals of pods whose nodes have been missing for the configured time
     * @param problems why the operator cannot check the nodes of a pod, by ordinal
     */
    record Found(Set<Integer> lost, Map<Integer, String> problems) {

        Found {
            lost = Set.copyOf(lost);
            problems = Map.copyOf(problems);
        }
    }

    /** Checks the nodes of the pods that are not ready. */
    Found find(
            @Nullable ReplacementSpec spec,
            Map<Integer, PersistentVolumeClaim> claims,
            Map<Integer, Pod> pods,
            ClusterObjects objects,
            Instant now) {
        Set<Integer> lost = new HashSet<>();
        Map<Integer, String> problems = new HashMap<>();
        Duration patience = patience(spec);
        for (Map.Entry<Integer, PersistentVolumeClaim> claim : claims.entrySet()) {
            Pod pod = pods.get(claim.getKey());
            try {
                if (patience != null && pod != null && isLost(claim.getValue(), pod, patience, objects, now)) {
                    lost.add(claim.getKey());
                }
            } catch (KubernetesClientException e) {
                problems.put(claim.getKey(), "cannot check whether its node exists: " + Rejection.text(e));
            }
        }
        return new Found(lost, problems);
    }

    /**
     * The time for which a node must be missing before its member is replaced; null if only the user replaces members.
     */
    private static @Nullable Duration patience(@Nullable ReplacementSpec spec) {
        if (spec == null || spec.policy() != ReplacementSpec.Policy.Auto) {
            return null;
        }
        return spec.after() == null ? REPLACE_AFTER : Durations.parse(spec.after());
    }

    private boolean isLost(
            PersistentVolumeClaim claim, Pod pod, Duration patience, ClusterObjects objects, Instant now) {
        String uid = claim.getMetadata().getUid();
        if (ObjectViews.isReady(pod) || !objects.isNodeGone(claim)) {
            missing.remove(uid);
            return false;
        }
        Instant since = Objects.requireNonNullElse(missing.putIfAbsent(uid, now), now);
        return since.plus(patience).isBefore(now) && ObjectViews.isNotReadyFor(pod, patience, now);
    }
}
