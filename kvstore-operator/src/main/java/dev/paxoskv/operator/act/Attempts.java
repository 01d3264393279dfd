package dev.paxoskv.operator.act;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Setbacks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the attempts from which {@link Setbacks} follow. An operator that restarts forgets them, and tries again.
 *
 * <p>Thread-safe, if one thread at a time reports on each cluster.
 */
public final class Attempts {

    /** A leaving member is removed with its clients after this many stops, or this long after the first attempt. */
    static final int MOST_STOPS = 3;

    static final Duration STOP_LIMIT = Duration.ofMinutes(2);

    private record Growth(String cluster, String size, int ordinal) {}

    private record Rejected(Instant at, String text) {}

    private record Stops(int ordinal, Instant since, int done) {}

    private final Duration growthRetry;
    private final Map<Growth, Rejected> growths = new ConcurrentHashMap<>();
    private final Map<String, Stops> stops = new ConcurrentHashMap<>();

    public Attempts(Duration growthRetry) {
        this.growthRetry = growthRetry;
    }

    /** The setbacks of a cluster. Also forgets old attempts, including those for deleted clusters. */
    public Setbacks setbacks(PaxosKVCluster cluster, Instant now) {
        growths.values().removeIf(last -> last.at().plus(growthRetry).isBefore(now));
        stops.values()
                .removeIf(old -> old.since().plus(STOP_LIMIT.multipliedBy(2)).isBefore(now));
        Map<Integer, String> rejections = new HashMap<>();
        growths.forEach((growth, last) -> {
            if (growth.equals(growth(cluster, growth.ordinal()))) {
                rejections.put(growth.ordinal(), last.text());
            }
        });
        Stops tried = stops.get(cluster.getMetadata().getUid());
        return new Setbacks(
                rejections,
                tried != null
                        && (tried.done() >= MOST_STOPS
                                || tried.since().plus(STOP_LIMIT).isBefore(now)));
    }

    /** Records a reconciliation. */
    public void record(PaxosKVCluster cluster, Action action, Outcome outcome, Instant now) {
        String uid = cluster.getMetadata().getUid();
        boolean done = outcome.result() == Outcome.Result.DONE;
        if (action instanceof Action.GrowClaim claim && outcome.result() == Outcome.Result.REJECTED) {
            growths.put(growth(cluster, claim.ordinal()), new Rejected(now, outcome.text()));
        } else if (action instanceof Action.StopMember stop) {
            stops.merge(uid, new Stops(stop.ordinal(), now, done ? 1 : 0), Attempts::sum);
        } else if (action instanceof Action.Idle || (action instanceof Action.Remove && done)) {
            stops.remove(uid);
        }
    }

    private static Stops sum(Stops before, Stops latest) {
        return before.ordinal() == latest.ordinal()
                ? new Stops(before.ordinal(), before.since(), before.done() + latest.done())
                : latest;
    }

    private static Growth growth(PaxosKVCluster cluster, int ordinal) {
        return new Growth(
                cluster.getMetadata().getUid(), cluster.getSpec().storage().size(), ordinal);
    }
}
