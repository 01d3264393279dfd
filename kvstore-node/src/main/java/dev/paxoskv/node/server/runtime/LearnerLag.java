package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.ClusterView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Measures how old the newest state is that each learner is known to have. The leader does that, because a learner that is down
 * or cut off reports nothing, and because it takes only one clock.
 */
final class LearnerLag {
    /** The lag of a learner that is behind all samples keeps growing until it reaches the oldest one. */
    private static final int MAX_SAMPLES = 3600;

    private final MeterRegistry registry;

    /** The last time at which the log ended at each index. */
    private final NavigableMap<Long, Long> samples = new TreeMap<>();

    private final Map<String, Lag> byName = new HashMap<>();

    private final class Lag {
        private final Gauge gauge;
        private long completeAt;
        private volatile double seconds;

        Lag(String name, long nanos) {
            completeAt = nanos;
            gauge = Gauge.builder("paxoskv.learner.lag.seconds", () -> seconds)
                    .description("Age of the newest state that the leader knows a learner to have")
                    .tag("learner", name)
                    .register(registry);
        }
    }

    LearnerLag(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Takes a sample every second. */
    void start(PeriodicTasks tasks, Supplier<ClusterView> cluster) {
        tasks.every("learner lag", Duration.ofSeconds(1), () -> sample(cluster.get()));
    }

    private void sample(ClusterView view) {
        List<Member> members = view.configuration().map(Configuration::members).orElse(List.of());
        observe(System.nanoTime(), view.node().commitIndex(), members, view.peers());
    }

    /** Updates the gauges, on one thread. The progress is empty unless this node leads. */
    void observe(long nanos, long commitIndex, List<Member> members, Map<MemberId, ClusterView.Progress> progress) {
        Map<String, ClusterView.Progress> learners = new HashMap<>();
        for (Member member : members) {
            ClusterView.Progress known = progress.get(member.id());
            if (known != null && member.role() == Member.Role.LEARNER && member.isStarted()) {
                learners.put(member.name(), known);
            }
        }
        byName.forEach((name, lag) -> {
            if (!learners.containsKey(name)) {
                registry.remove(lag.gauge);
            }
        });
        byName.keySet().retainAll(learners.keySet());
        samples.put(commitIndex, nanos);
        while (samples.size() > (learners.isEmpty() ? 0 : MAX_SAMPLES)) {
            samples.pollFirstEntry();
        }
        learners.forEach((name, known) ->
                update(byName.computeIfAbsent(name, _ -> new Lag(name, nanos)), known, nanos));
    }

    private void update(Lag lag, ClusterView.Progress known, long nanos) {
        Map.Entry<Long, Long> reached = samples.floorEntry(known.commitIndex());
        if (known.heard() && reached != null) {
            lag.completeAt = reached.getValue();
        }
        lag.seconds = (nanos - lag.completeAt) / 1e9;
    }
}
