package dev.paxoskv.operator;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.backup.BackupAction;
import dev.paxoskv.operator.backup.BackupReconciliation;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;

/**
 * Creates one backup, once. When its resource is deleted, this also deletes the file if the resource requests it.
 *
 * <p>The finalizer keeps the resource until then. If there is no file to delete, the finalizer is removed immediately.
 */
@ControllerConfiguration(
        name = PaxosKVBackupReconciler.NAME,
        fieldManager = Names.MANAGER,
        finalizerName = "paxoskv.dev/backup-file",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
public class PaxosKVBackupReconciler implements Reconciler<PaxosKVBackup>, Cleaner<PaxosKVBackup> {

    /** The name of the controller. */
    public static final String NAME = "paxoskvbackup";

    private final OperatorSettings settings;
    private final BackupReconciliation reconciliation;

    @Inject
    PaxosKVBackupReconciler(OperatorSettings settings, BackupReconciliation reconciliation) {
        this.settings = settings;
        this.reconciliation = reconciliation;
    }

    @Override
    public UpdateControl<PaxosKVBackup> reconcile(PaxosKVBackup backup, Context<PaxosKVBackup> context) {
        BackupReconciliation.Done done = reconciliation.run(backup);
        UpdateControl<PaxosKVBackup> control = UpdateControl.noUpdate();
        if (!report(backup, done, context)) {
            return control.rescheduleAfter(settings.afterChange());
        }
        reconciliation.record(backup, done);
        return isEnded(done.action()) ? control : control.rescheduleAfter(settings.busyInterval());
    }

    /** Writes and publishes a new status. Returns false if the backup has changed since the observation. */
    private boolean report(PaxosKVBackup backup, BackupReconciliation.Done done, Context<PaxosKVBackup> context) {
        if (!done.hasChanged()) {
            return true;
        }
        boolean written = StatusPatch.apply(backup, new PaxosKVBackup(), done.status(), context);
        if (written) {
            reconciliation.publish(backup, done);
        }
        return written;
    }

    private static boolean isEnded(BackupAction action) {
        return action instanceof BackupAction.Idle
                || action instanceof BackupAction.Conclude
                || action instanceof BackupAction.Fail;
    }

    @Override
    public DeleteControl cleanup(PaxosKVBackup backup, Context<PaxosKVBackup> context) {
        BackupReconciliation.Done done;
        try {
            done = reconciliation.run(backup);
        } catch (KubernetesClientException e) {
            if (reconciliation.abandons(backup, e)) {
                return release(context);
            }
            throw e;
        }
        if (done.action() instanceof BackupAction.Release) {
            reconciliation.publish(backup, done);
            return release(context);
        }
        boolean written = report(backup, done, context);
        return DeleteControl.noFinalizerRemoval()
                .rescheduleAfter(written ? settings.busyInterval() : settings.afterChange());
    }

    /**
     * If the framework removed the finalizer, it would then ignore all timers for this name. By that time, the name can belong
     * to a new backup, which would never run.
     */
    private static DeleteControl release(Context<PaxosKVBackup> context) {
        var _ = context.resourceOperations().removeFinalizer();
        return DeleteControl.noFinalizerRemoval();
    }
}
