package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.metrics.OperatorMetrics;
import dev.paxoskv.operator.status.Events;
import dev.paxoskv.operator.status.Unreadable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reconciles a backup: observes, decides and acts. The caller writes the status, and then publishes the result. */
@Singleton
public final class BackupReconciliation {

    private final BackupObserver observer;
    private final BackupActor actor;
    private final Events events;
    private final OperatorMetrics metrics;
    private final Clock clock;

    @Inject
    public BackupReconciliation(
            BackupObserver observer, BackupActor actor, Events events, OperatorMetrics metrics, Clock clock) {
        this.observer = observer;
        this.actor = actor;
        this.events = events;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * The result of a reconciliation.
     *
     * @param status the new status
     * @param hasChanged whether the new status differs from the current one
     * @param rejected the error if the API server rejected the action; null otherwise
     */
    public record Done(
            BackupAction action,
            PaxosKVBackupStatus status,
            boolean hasChanged,
            @Nullable String rejected) {}

    /** Reconciles. */
    public Done run(PaxosKVBackup backup) {
        if (backup.problem().isPresent()) {
            return unreadable(backup);
        }
        BackupLook look = observer.look(backup);
        BackupActor.Outcome outcome = actor.perform(
                backup,
                look,
                BackupRecord.isRestored(backup)
                        ? BackupPlanner.decideRestored(look.observation())
                        : BackupPlanner.decide(look.observation()));
        BackupAction action = outcome.action();
        String rejected = outcome.rejected();
        PaxosKVBackupStatus status =
                new BackupStatuses(backup, clock.instant()).after(look, action, actor.runner(backup, look), rejected);
        return new Done(action, status, !Objects.equals(backup.getStatus(), status), rejected);
    }

    /** Without the spec, no job can delete the file. It stays, so that the resource and its namespace can go. */
    private Done unreadable(PaxosKVBackup backup) {
        String message = Unreadable.report(backup, events).orElseThrow();
        PaxosKVBackupStatus status = new BackupStatuses(backup, clock.instant()).unreadable(message);
        String file = status.file() == null ? "any file" : "the file " + status.file();
        BackupAction action = backup.isMarkedForDeletion()
                ? new BackupAction.Release(
                        "kept " + file + ": " + backup.problem().orElseThrow())
                : new BackupAction.Idle();
        return new Done(action, status, !status.equals(backup.getStatus()), null);
    }

    /** Copies a written status to the annotations. */
    public void record(PaxosKVBackup backup, Done done) {
        if (backup.problem().isPresent()) {
            return;
        }
        BackupRecord.update(backup, done.status()).ifPresent(annotations -> actor.annotate(backup, annotations));
    }

    /** Gives up the file if the deletion of the namespace has taken the permissions of the operator. */
    public boolean abandons(PaxosKVBackup backup, KubernetesClientException failure) {
        return actor.abandons(backup, failure);
    }

    /** Publishes a new result as an event, and counts an ended backup. */
    public void publish(PaxosKVBackup backup, Done done) {
        if (done.rejected() != null) {
            events.tell(backup, true, "ActionRejected", done.rejected());
            return;
        }
        PaxosKVBackupStatus status = done.status();
        switch (done.action()) {
            case BackupAction.Idle _ -> {}
            case BackupAction.Wait wait when "Running".equals(wait.reason()) -> {}
            case BackupAction.Wait wait -> events.tell(backup, true, wait.reason(), wait.text());
            case BackupAction.StartSave _ ->
                events.tell(
                        backup,
                        false,
                        "Started",
                        "started the job " + status.job() + ", which writes " + status.file());
            case BackupAction.Conclude _ -> {
                events.tell(backup, false, "Saved", "the backup is complete: " + status.file());
                metrics.backup(true);
            }
            case BackupAction.Adopt _ ->
                events.tell(backup, false, "Adopted", "this resource was restored, so its backup does not run again");
            case BackupAction.Fail fail -> {
                events.tell(backup, true, fail.reason(), fail.text());
                metrics.backup(false);
            }
            case BackupAction.StopSave _ ->
                events.tell(backup, false, "Stopping", "stopping the job that writes the file");
            case BackupAction.StartDelete _ -> events.tell(backup, false, "DeletingFile", "deleting " + status.file());
            case BackupAction.Stuck stuck -> events.tell(backup, true, stuck.reason(), stuck.text());
            case BackupAction.Release release -> events.tell(backup, false, "Released", release.text());
        }
    }
}
