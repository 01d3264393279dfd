package dev.paxoskv.operator.backup;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.api.v1alpha1.BackupRetentionSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSchedule;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupScheduleSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupScheduleStatus;
import dev.paxoskv.operator.backup.ScheduleObservation.BackupView;
import dev.paxoskv.operator.metrics.OperatorMetrics;
import dev.paxoskv.operator.status.Events;
import dev.paxoskv.operator.status.Unreadable;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a schedule. It first decides from the informer's cache. If this leads to a change, it reads the backups from
 * the API server, and decides again. The name of a backup contains its scheduled time, so two operators cannot create it
 * twice.
 */
@Singleton
public final class ScheduleReconciliation {

    /** The label of a backup with the schedule that created it. */
    public static final String SCHEDULE = "paxoskv.dev/backup-schedule";

    /** The annotation of a backup with its scheduled time. */
    public static final String DUE = "paxoskv.dev/backup-due";

    private static final int FAILED_KEPT = 3;
    private static final int CONFLICT = 409;
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm").withZone(ZoneOffset.UTC);

    private final KubernetesClient client;
    private final Events events;
    private final OperatorMetrics metrics;
    private final Clock clock;

    @Inject
    public ScheduleReconciliation(KubernetesClient client, Events events, OperatorMetrics metrics, Clock clock) {
        this.client = client;
        this.events = events;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * The result of a reconciliation.
     *
     * @param status the new status
     * @param hasChanged whether the new status differs from the current one
     * @param changed whether the operator acted, so that another action may be due
     * @param idle the time until the next backup is due; null if unknown
     */
    public record Done(
            PaxosKVBackupScheduleStatus status,
            boolean hasChanged,
            boolean changed,
            @Nullable Duration idle) {}

    /**
     * Reconciles.
     *
     * @param remembered the backups of the schedule in the informer's cache
     */
    public Done run(PaxosKVBackupSchedule schedule, List<PaxosKVBackup> remembered) {
        Optional<String> problem = Unreadable.report(schedule, events);
        if (problem.isPresent()) {
            return invalid(schedule, remembered, Unreadable.REASON, problem.get());
        }
        CronTimes times;
        try {
            times = CronTimes.parse(
                    schedule.getSpec().schedule(), schedule.getSpec().timeZone());
        } catch (CronTimes.InvalidSchedule e) {
            return invalid(schedule, remembered, "InvalidSchedule", String.valueOf(e.getMessage()));
        }
        List<PaxosKVBackup> backups = remembered;
        ScheduleAction action = decide(schedule, times, backups);
        if (!(action instanceof ScheduleAction.Wait)) {
            backups = live(schedule);
            action = decide(schedule, times, backups);
        }
        String rejected = perform(schedule, action).orElse(null);
        PaxosKVBackupScheduleStatus status = new ScheduleStatuses(schedule, backups, clock.instant())
                .after(action, times.after(clock.instant()).orElse(null), rejected);
        return end(schedule, status, rejected == null ? action : null);
    }

    private Done invalid(PaxosKVBackupSchedule schedule, List<PaxosKVBackup> backups, String reason, String text) {
        return end(schedule, new ScheduleStatuses(schedule, backups, clock.instant()).unreadable(reason, text), null);
    }

    private Done end(
            PaxosKVBackupSchedule schedule, PaxosKVBackupScheduleStatus status, @Nullable ScheduleAction action) {
        metrics.schedule(
                ResourceID.fromResource(schedule),
                schedule.getMetadata().getCreationTimestamp(),
                status.lastSuccessfulTime());
        boolean changed = action != null && !(action instanceof ScheduleAction.Wait);
        Duration idle = action instanceof ScheduleAction.Wait(Instant next) && next != null
                ? Duration.between(clock.instant(), next)
                : null;
        return new Done(status, !Objects.equals(schedule.getStatus(), status), changed, idle);
    }

    private List<PaxosKVBackup> live(PaxosKVBackupSchedule schedule) {
        return client.resources(PaxosKVBackup.class)
                .inNamespace(schedule.getMetadata().getNamespace())
                .withLabel(SCHEDULE, schedule.getMetadata().getName())
                .list()
                .getItems();
    }

    private ScheduleAction decide(PaxosKVBackupSchedule schedule, CronTimes times, List<PaxosKVBackup> backups) {
        PaxosKVBackupScheduleSpec spec = schedule.getSpec();
        BackupRetentionSpec retention = spec.retention();
        String age = retention == null ? null : retention.age();
        return SchedulePlanner.decide(new ScheduleObservation(
                clock.instant(),
                since(schedule, backups),
                Boolean.TRUE.equals(spec.suspend()),
                times,
                spec.startingDeadline() == null ? null : Durations.parse(spec.startingDeadline()),
                retention == null ? null : retention.count(),
                age == null ? null : Durations.parse(age),
                Objects.requireNonNullElse(spec.failedHistory(), FAILED_KEPT),
                // An unreadable backup never ends, and its deletion would leave its file behind.
                backups.stream()
                        .filter(backup -> backup.problem().isEmpty())
                        .map(ScheduleReconciliation::view)
                        .toList()));
    }

    /** The latest handled time, from the status and the backups, because either may be missing or outdated. */
    private static Instant since(PaxosKVBackupSchedule schedule, List<PaxosKVBackup> backups) {
        PaxosKVBackupScheduleStatus status = schedule.getStatus();
        String last = status == null ? null : status.lastScheduleTime();
        Instant begin = Instant.parse(last == null ? schedule.getMetadata().getCreationTimestamp() : last);
        return backups.stream()
                .map(ScheduleReconciliation::due)
                .filter(due -> due.isAfter(begin))
                .max(Instant::compareTo)
                .orElse(begin);
    }

    static BackupView view(PaxosKVBackup backup) {
        BackupView.State state = switch (BackupObserver.ended(backup.getStatus())) {
            case NOT_YET -> BackupView.State.ACTIVE;
            case SAVED -> BackupView.State.SAVED;
            case FAILED -> BackupView.State.FAILED;
        };
        return new BackupView(
                backup.getMetadata().getName(),
                backup.getMetadata().getUid(),
                due(backup),
                state,
                backup.getStatus() == null ? null : backup.getStatus().clusterId(),
                backup.getMetadata().getDeletionTimestamp() != null);
    }

    private static Instant due(PaxosKVBackup backup) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(backup.getMetadata().getAnnotations(), Map.of());
        String created = backup.getMetadata().getCreationTimestamp();
        try {
            return Instant.parse(annotations.getOrDefault(DUE, created));
        } catch (DateTimeParseException edited) {
            return Instant.parse(created);
        }
    }

    private Optional<String> perform(PaxosKVBackupSchedule schedule, ScheduleAction action) {
        try {
            switch (action) {
                case ScheduleAction.Wait _ -> {}
                case ScheduleAction.Start(Instant due) -> start(schedule, due);
                case ScheduleAction.Skip(Instant due, String text) ->
                    events.tell(schedule, false, "Skipped", "skipped the backup of " + due + ": " + text);
                case ScheduleAction.Delete delete -> delete(schedule, delete);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            events.tell(schedule, true, "ActionRejected", Rejection.text(e));
            return Optional.of(Rejection.text(e));
        }
    }

    private void start(PaxosKVBackupSchedule schedule, Instant due) {
        String name = schedule.getMetadata().getName();
        PaxosKVBackup backup = new PaxosKVBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withName(name + "-" + NAME.format(due))
                .withNamespace(schedule.getMetadata().getNamespace())
                .addToLabels(SCHEDULE, name)
                .addToLabels("app.kubernetes.io/managed-by", Names.MANAGER)
                .addToAnnotations(DUE, due.toString())
                .build());
        backup.setSpec(schedule.getSpec().template());
        try {
            PaxosKVBackup _ = client.resource(backup).create();
            events.tell(
                    schedule,
                    false,
                    "Started",
                    "created the backup " + backup.getMetadata().getName());
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }

    /** Deletes a backup regardless of its resource version, because an expired backup stays expired. */
    private void delete(PaxosKVBackupSchedule schedule, ScheduleAction.Delete delete) {
        PaxosKVBackup found = client.resources(PaxosKVBackup.class)
                .inNamespace(schedule.getMetadata().getNamespace())
                .withName(delete.name())
                .get();
        if (found != null && found.getMetadata().getUid().equals(delete.uid())) {
            List<?> _ = client.resource(found).delete();
            events.tell(schedule, false, "Deleted", "deleted the backup " + delete.name() + ": " + delete.text());
        }
    }
}
