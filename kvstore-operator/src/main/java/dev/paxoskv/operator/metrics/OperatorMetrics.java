package dev.paxoskv.operator.metrics;

import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.archive.Verification;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of the operator: reconciliations, actions, failures, and the state of each cluster.
 *
 * <p>The series of a cluster are removed with its resource, so their number is limited by the number of clusters.
 * Thread-safe.
 */
@Singleton
public final class OperatorMetrics implements Metrics {

    /** The name of the controller of clusters. */
    public static final String CLUSTERS = "paxoskvcluster";

    /** The name of the controller of schedules. */
    public static final String SCHEDULES = "paxoskvbackupschedule";

    private static final String PREFIX = "paxoskv.operator.";
    private static final String LATEST_RESTORABLE = "archive.latest.restorable.timestamp";
    private static final String LAST_SUCCESS = "schedule.last.success.timestamp";

    /** Bucket limits for the duration of a reconciliation, which mostly waits for responses. */
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(10),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30)
    };

    private final MeterRegistry meters;
    private final AtomicBoolean acting = new AtomicBoolean();
    /** The series of each existing resource, by name. */
    private final Map<Owner, Map<String, Series>> series = new ConcurrentHashMap<>();

    /** A resource with its own series. */
    private record Owner(String controller, ResourceID resource) {}

    /** A gauge and its value. */
    private record Series(AtomicLong value, Meter meter) {}

    @Inject
    public OperatorMetrics(MeterRegistry meters) {
        this.meters = meters;
        Gauge.builder(PREFIX + "is.leader", acting, value -> value.get() ? 1 : 0)
                .description("1 for the active operator, 0 for one that waits for the Lease")
                .register(meters);
    }

    /** Sets whether this operator is the active one. */
    public void setActing(boolean now) {
        acting.set(now);
    }

    /** Counts a reconciliation of a cluster. */
    public void reconciled(Action action, Outcome outcome) {
        countReconciliation(CLUSTERS, reconciliationResult(action, outcome));
        if (outcome.result() != Outcome.Result.NOTHING) {
            Counter.builder(PREFIX + "actions")
                    .description("Attempts to change a cluster, with the result done, outdated or rejected")
                    .tag("action", action.getClass().getSimpleName())
                    .tag("result", outcome.result().name().toLowerCase(Locale.ROOT))
                    .register(meters)
                    .increment();
        }
    }

    /** Counts a reconciliation of a cluster that cannot be read. The progress of its archive is unknown. */
    public void unreadable(ResourceID cluster, List<Condition> conditions) {
        countReconciliation(CLUSTERS, "stopped");
        cluster(cluster, conditions);
        remove(new Owner(CLUSTERS, cluster), LATEST_RESTORABLE);
    }

    private static String reconciliationResult(Action action, Outcome outcome) {
        return switch (outcome.result()) {
            case DONE -> "changed";
            case OUTDATED -> "outdated";
            case REJECTED -> "rejected";
            case NOTHING ->
                switch (action) {
                    case Action.Wait _ -> "waiting";
                    case Action.Stop _ -> "stopped";
                    default -> "stable";
                };
        };
    }

    private void countReconciliation(String controller, String result) {
        Counter.builder(PREFIX + "reconciles")
                .description("Reconciliations")
                .tags("controller", controller, "result", result)
                .register(meters)
                .increment();
    }

    /** Reports the conditions of a cluster. */
    public void cluster(ResourceID cluster, List<Condition> conditions) {
        // The alert must not take an archive that awaits its first verification for a damaged one.
        List<Condition> reported = conditions.stream()
                .filter(condition -> !Verification.Reason.NotVerifiedYet.name().equals(condition.getReason()))
                .toList();
        for (String type : List.of(Verification.CONDITION, "Stalled")) {
            if (reported.stream().noneMatch(condition -> condition.getType().equals(type))) {
                remove(new Owner(CLUSTERS, cluster), type);
            }
        }
        reported.forEach(condition -> set(
                new Owner(CLUSTERS, cluster),
                condition.getType(),
                "True".equals(condition.getStatus()) ? 1 : 0,
                value -> condition(cluster, condition.getType(), value)));
    }

    /**
     * Reports the latest restorable point of the archive of a cluster. Unlike the archiver's own metric, it stays while the
     * archiver is down.
     *
     * @param window null if none is known
     */
    public void archive(ResourceID cluster, List<Condition> conditions, @Nullable ArchiveStatus window) {
        Owner owner = new Owner(CLUSTERS, cluster);
        Condition archived = conditions.stream()
                .filter(condition -> condition.getType().equals(ArchiveState.CONDITION))
                .findFirst()
                .orElse(null);
        if (archived == null) {
            remove(owner, ArchiveState.CONDITION);
        }
        if (archived == null || archived.getReason().equals(ArchiveState.Reason.Hibernating.name())) {
            remove(owner, LATEST_RESTORABLE);
            return;
        }
        Instant latest = Instant.parse(window == null ? archived.getLastTransitionTime() : window.latestTime());
        set(
                owner,
                LATEST_RESTORABLE,
                latest.getEpochSecond(),
                value -> Gauge.builder(PREFIX + LATEST_RESTORABLE, value, AtomicLong::doubleValue)
                        .description(
                                "Latest time that the archive can restore, in seconds since 1970. If it can restore"
                                        + " nothing yet, the time when it was turned on")
                        .baseUnit("seconds")
                        .tags(tags(cluster))
                        .register(meters));
    }

    private void remove(Owner owner, String name) {
        var _ = series.computeIfPresent(owner, (_, ofOwner) -> {
            Series gone = ofOwner.remove(name);
            if (gone != null) {
                meters.remove(gone.meter());
            }
            return ofOwner;
        });
    }

    private static Tags tags(ResourceID cluster) {
        return Tags.of("cluster_namespace", cluster.getNamespace().orElse(""), "cluster", cluster.getName());
    }

    private Meter condition(ResourceID cluster, String type, AtomicLong value) {
        Tags tags = tags(cluster).and("condition", type);
        return Gauge.builder(PREFIX + "cluster.condition", value, AtomicLong::doubleValue)
                .description("1 if the condition of the cluster is true, 0 if it is not")
                .tags(tags)
                .register(meters);
    }

    /** Sets a value, unless the resource was deleted during its reconciliation. A new series would never be removed. */
    private void set(Owner owner, String name, long number, Function<AtomicLong, Meter> make) {
        var _ = series.computeIfPresent(owner, (_, ofOwner) -> {
            ofOwner.computeIfAbsent(name, _ -> {
                        AtomicLong value = new AtomicLong();
                        return new Series(value, make.apply(value));
                    })
                    .value()
                    .set(number);
            return ofOwner;
        });
    }

    /** Counts a backup that has ended. */
    public void backup(boolean succeeded) {
        Counter.builder(PREFIX + "backups")
                .description("Completed backups, with the result saved or failed")
                .tag("result", succeeded ? "saved" : "failed")
                .register(meters)
                .increment();
    }

    /**
     * Reports the last successful backup of a schedule.
     *
     * @param created when the schedule was created
     * @param lastSuccess when this backup was complete; null before the first one
     */
    public void schedule(ResourceID schedule, String created, @Nullable String lastSuccess) {
        Tags tags = Tags.of("schedule_namespace", schedule.getNamespace().orElse(""), "schedule", schedule.getName());
        set(
                new Owner(SCHEDULES, schedule),
                LAST_SUCCESS,
                Instant.parse(lastSuccess == null ? created : lastSuccess).getEpochSecond(),
                value -> Gauge.builder(PREFIX + LAST_SUCCESS, value, AtomicLong::doubleValue)
                        .description("Time of the latest successful backup of the schedule, in seconds since 1970."
                                + " Before the first one, the time when the schedule was created")
                        .baseUnit("seconds")
                        .tags(tags)
                        .register(meters));
    }

    @Override
    public void reconciliationFailed(
            HasMetadata resource, @Nullable RetryInfo retry, Exception exception, Map<String, Object> metadata) {
        countReconciliation(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)), "failed");
    }

    /** Runs before each reconciliation of an existing resource, and permits series for it. */
    @Override
    public void reconciliationSubmitted(HasMetadata resource, @Nullable RetryInfo retry, Map<String, Object> metadata) {
        var _ = series.computeIfAbsent(
                owner(ResourceID.fromResource(resource), metadata), _ -> new ConcurrentHashMap<>());
    }

    /** Removes the series of a deleted resource. */
    @Override
    public void cleanupDone(ResourceID resource, Map<String, Object> metadata) {
        var _ = series.computeIfPresent(owner(resource, metadata), (_, gone) -> {
            gone.values().forEach(one -> meters.remove(one.meter()));
            return null;
        });
    }

    private static Owner owner(ResourceID resource, Map<String, Object> metadata) {
        return new Owner(String.valueOf(metadata.get(Constants.CONTROLLER_NAME)), resource);
    }

    @Override
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        Timer.Sample sample = Timer.start(meters);
        try {
            return execution.execute();
        } finally {
            long _ = sample.stop(Timer.builder(PREFIX + "reconcile.duration")
                    .description("Duration of a reconciliation")
                    .tag("controller", execution.controllerName())
                    .serviceLevelObjectives(BUCKETS)
                    .register(meters));
        }
    }
}
