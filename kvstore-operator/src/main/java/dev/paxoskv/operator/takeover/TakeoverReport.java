package dev.paxoskv.operator.takeover;

import dev.paxoskv.client.internal.wire.FollowProgress;
import dev.paxoskv.operator.api.v1alpha1.FollowStatus;
import dev.paxoskv.operator.job.FollowOptions;
import dev.paxoskv.operator.takeover.Step.Wait;
import dev.paxoskv.operator.takeover.TakeoverObservation.Hold;
import dev.paxoskv.operator.takeover.TakeoverObservation.Request;
import dev.paxoskv.operator.takeover.TakeoverObservation.Stage;
import dev.paxoskv.operator.takeover.TakeoverState.Reason;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Words the state of a takeover.
 *
 * @param obstacles empty unless the cluster follows
 */
record TakeoverReport(
        EtcdObjects etcd, FollowProgress progress, TakeoverObservation seen, List<String> obstacles, String clusterId) {

    /** @param jobText why the job of the wait has failed or does not start; empty if it has no problem */
    TakeoverState of(Wait wait, String jobText) {
        Task task = wait.task();
        String text = text(wait.reason());
        if (task != null) {
            text += "; see " + etcd.kubectl() + " logs job/" + task.job(etcd.cluster())
                    + (jobText.isEmpty() ? "" : "; " + FollowOptions.asFields(jobText));
        }
        boolean urgent = wait.reason() == Reason.StoppingEtcd || (seen.isRunning(Task.CUTOVER) && jobText.isEmpty());
        Reason reason = wait.reason() == Reason.Checking && !jobText.isEmpty() ? Reason.TakeoverBlocked : wait.reason();
        return new TakeoverState(reason, text, status(), urgent && !seen.stage().isLive());
    }

    private FollowStatus status() {
        if (seen.stage().isLive()) {
            return new FollowStatus(
                    seen.stage() == Stage.COMPLETE,
                    etcd.isGuarded(),
                    null,
                    null,
                    null,
                    progress.disarmed()
                            ? List.of("etcd was disarmed, and may have writes that this cluster lacks")
                            : null);
        }
        Obstacles found = new Obstacles(etcd, progress);
        return new FollowStatus(
                false,
                false,
                found.hasReport() ? progress.lagMillis() : null,
                progress.comparedRevision() == 0 ? null : Long.toString(progress.comparedRevision()),
                obstacles,
                found.warnings());
    }

    private String text(Reason reason) {
        return switch (reason) {
            case Following ->
                (seen.request() == Request.NONE ? "a cut-over is not possible yet: " : "spec.cutover waits: ")
                        + String.join("; ", obstacles);
            case ReadyForCutover -> "the cluster follows etcd; to rehearse the cut-over: " + request(true);
            case Checking -> "a job compares the stores, and checks them";
            case DryRunPassed -> "read the warnings in the log of the dry run; to cut over: " + request(false);
            case DryRunFailed -> "the dry run has failed; " + again(Task.REHEARSAL);
            case CutoverFailed -> "the cut-over has failed, and etcd is not fenced; " + again(Task.CUTOVER);
            case StoppingEtcd -> stopping();
            case GoingLive ->
                "etcd has stopped, and writes pause until the cluster answers at its Service"
                        + (seen.jobs().containsKey(Task.PROMOTE) && !seen.etcd().restartable()
                                ? "; the job that watched the fence has ended: if nobody has disarmed etcd,"
                                        + " set spec.cutover.assumeFenced to true"
                                : "");
            case Completing -> "the cluster accepts writes, and holds the copied leases until etcd has stayed stopped";
            case CutoverComplete -> "the cluster has replaced etcd";
            case Aborting -> "etcd may reject writes until a job has removed its fence";
            case CopyUnusable ->
                "the copy is unusable: " + progress.failure()
                        + "; first back up this cluster with a PaxosKVBackup, because only it has the writes that etcd"
                        + " may have lost; if etcd has all its data, begin again with a new resource and empty volumes";
            case EtcdNeeded ->
                "etcd is retired or its Service was moved, but this cluster may lack some of its writes:"
                        + (etcd.erasesDataAtStart()
                                ? " first set " + EtcdObjects.DISASTER_RECOVERY
                                        + " to no, or etcd deletes its data; then"
                                : "")
                        + " restore the Services, and remove the scheduling gate with " + etcd.kubectl()
                        + " edit statefulset/" + etcd.access().spec().statefulSet();
            case WaitingForMembers, TakeoverBlocked ->
                throw new IllegalArgumentException("no reason of the planner: " + reason);
        };
    }

    private String stopping() {
        String pods =
                etcd.pods().stream().map(pod -> pod.getMetadata().getName()).collect(Collectors.joining(" "));
        return "waiting until etcd's pods are gone"
                + (pods.isEmpty()
                        ? ""
                        : ": " + pods + "; only if the machine of one is off, run " + etcd.kubectl()
                                + " delete pod --force NAME")
                + (seen.etcd().hold() == Hold.MARKED ? "; to stay with etcd, remove spec.cutover" : "");
    }

    private String request(boolean dryRun) {
        return etcd.kubectl() + " patch pkv/" + etcd.cluster()
                + " --type=merge -p '{\"spec\":{\"cutover\":{\"clusterId\":\"" + clusterId + "\",\"dryRun\":" + dryRun
                + "}}}'";
    }

    private String again(Task task) {
        return "to try again: " + etcd.kubectl() + " delete job/" + task.job(etcd.cluster());
    }
}
