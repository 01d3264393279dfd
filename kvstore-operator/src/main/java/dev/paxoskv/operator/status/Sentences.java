package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.ClusterObservation;

/** Describes actions and their outcomes in conditions and events. */
final class Sentences {

    private final ClusterObservation seen;
    private final String cluster;

    Sentences(ClusterObservation seen) {
        this.seen = seen;
        this.cluster = seen.intent().name();
    }

    /**
     * The description of a change.
     *
     * @param progress the reason of the condition {@code Progressing}
     * @param infinitive the verb for a change that failed
     * @param past the verb for a change that succeeded
     */
    private record Phrase(String progress, String infinitive, String past, String object, String reason) {

        Phrase(String progress, String infinitive, String past, String object) {
            this(progress, infinitive, past, object, "");
        }

        String with(Outcome outcome) {
            return outcome.text().isEmpty()
                    ? past + " " + object + (reason.isEmpty() ? "" : ": " + reason)
                    : "cannot " + infinitive + " " + object + ": " + outcome.text();
        }
    }

    /** Describes an action, and why it failed if it did. */
    String describe(Action action, Outcome outcome) {
        return switch (action) {
            case Action.Idle _ -> "everything is as the spec says";
            case Action.Wait(Action.Why _, String text) -> text;
            case Action.Stop(Action.Trouble _, String text) -> text;
            case Action.Change change -> phrase(change).with(outcome);
        };
    }

    /** The reason of the condition {@code Progressing}. */
    String progress(Action action) {
        return switch (action) {
            case Action.Idle _ -> "Stable";
            case Action.Stop _ -> "Stopped";
            case Action.Wait wait -> waiting(wait.why());
            case Action.Change change -> phrase(change).progress();
        };
    }

    private static String waiting(Action.Why why) {
        return switch (why) {
            case PAUSED -> "Paused";
            case HIBERNATING -> "Hibernating";
            case FROZEN -> "SpecRejected";
            case STORAGE_REJECTED, RESIZING -> "ResizingStorage";
            case NO_QUORUM -> "QuorumLost";
            case UNREACHABLE -> "MembersUnreachable";
            case UNSAFE -> "WaitingForQuorum";
            case RECOVERING -> "Recovering";
            case RESTORING -> "Restoring";
            case BOOTSTRAPPING -> "Bootstrapping";
            case STARTING -> "WaitingForMembers";
            case SETTLING -> "Reconfiguring";
            case CATCHING_UP -> "CatchingUp";
            case ROLLING -> "RollingUpdate";
            case STALLED -> "RolloutStalled";
            case MANUAL -> "RestartPending";
            case REPLACING -> "ReplacingMember";
            case SCALING_DOWN -> "ScalingDown";
        };
    }

    private Phrase phrase(Action.Change change) {
        return switch (change) {
            case Action.CreateSet set ->
                new Phrase("ScalingUp", "create", "created", "the StatefulSet with " + pods(set.replicas()));
            case Action.SetReplicas set ->
                new Phrase(
                        set.replicas() > currentPods() ? "ScalingUp" : "ScalingDown",
                        "scale",
                        "scaled",
                        "the StatefulSet to " + pods(set.replicas()));
            case Action.RecreateSet _ ->
                new Phrase(
                        "ResizingStorage",
                        "recreate",
                        "recreated",
                        "the StatefulSet",
                        "the size or class of the volumes has changed; the pods keep running");
            case Action.RecordBootstrap _ ->
                new Phrase("Bootstrapping", "choose", "chose", "the first member of the cluster");
            case Action.Bootstrap first ->
                new Phrase("Bootstrapping", "form", "formed", "the cluster on " + pod(first.ordinal()));
            case Action.CreateClaim claim ->
                new Phrase("Restoring", "create", "created", claim(claim.ordinal()) + " for the backup to restore");
            case Action.RecordRestore _ ->
                new Phrase("Restoring", "record", "recorded", "the claim that the backup is restored to");
            case Action.PrepareRestore _ ->
                new Phrase("Restoring", "create", "created", "the job that restores the backup");
            case Action.StartRestore _ ->
                new Phrase("Restoring", "start", "started", "the job that restores the backup");
            case Action.FinishRestore restore ->
                new Phrase(
                        "Restoring",
                        "finish",
                        "finished",
                        "the restore to " + claim(restore.ordinal())
                                + (restore.result().isEmpty() ? "" : ": " + restore.result()));
            case Action.MarkClaim mark ->
                new Phrase("ScalingUp", "record", "recorded", "which member uses " + claim(mark.ordinal()));
            case Action.RecordClaimClass claim ->
                new Phrase("ResizingStorage", "record", "recorded", "the storage class of " + claim(claim.ordinal()));
            case Action.RecordClaimCluster claim ->
                new Phrase(
                        "Recovering",
                        "record",
                        "recorded",
                        "that " + claim(claim.ordinal()) + " has data of cluster " + claim.clusterId());
            case Action.AddLearner learner ->
                new Phrase("ScalingUp", "add", "added", pod(learner.ordinal()) + " as a learner");
            case Action.Promote learner ->
                new Phrase("ScalingUp", "promote", "promoted", pod(learner.ordinal()) + " to a voter");
            case Action.StopMember member ->
                new Phrase(
                        leaving(member.ordinal()),
                        "stop",
                        "stopped",
                        "pod " + pod(member.ordinal()),
                        "its clients move to other members before it leaves the cluster");
            case Action.Remove member ->
                new Phrase(
                        leaving(member.ordinal()),
                        "remove",
                        "removed",
                        "member " + pod(member.ordinal()) + " from the cluster",
                        member.text());
            case Action.TransferLeader to ->
                new Phrase("RollingUpdate", "transfer", "transferred", "the leadership to " + pod(to.ordinal()));
            case Action.RestartPod restart ->
                new Phrase("RollingUpdate", "restart", "restarted", "pod " + pod(restart.ordinal()), restart.text());
            case Action.DeleteClaim claim ->
                new Phrase("ReplacingMember", "delete", "deleted", claim(claim.ordinal()), claim.text());
            case Action.GrowClaim claim ->
                new Phrase(
                        "ResizingStorage",
                        "resize",
                        "resized",
                        claim(claim.ordinal()) + " to " + claim.bytes() + " bytes");
            case Action.SetClaimOwner claim ->
                new Phrase(
                        "ResizingStorage",
                        "change",
                        "changed",
                        "the owner of " + claim(claim.ordinal()),
                        claim.owned() ? "it is deleted with the resource" : "it stays without the resource");
            case Action.ClearRecovery clear ->
                new Phrase("Recovering", "remove", "removed", "spec.recovery", clear.text());
            case Action.ClearVolumeDeletion _ ->
                new Phrase(
                        "Recovering",
                        "remove",
                        "removed",
                        "spec.recovery.deleteOtherVolumes",
                        "set it when the survivor serves clients, and you have checked its data");
            case Action.RecordRecovery recovery ->
                new Phrase(
                        "Recovering",
                        "begin",
                        "began",
                        "the recovery of cluster " + recovery.oldClusterId(),
                        "the operator stops all members and compares their volumes");
            case Action.AdvanceRecovery next ->
                switch (next.stage()) {
                    case COMPARING, CONVERTING ->
                        new Phrase(
                                "Recovering",
                                "choose",
                                "chose",
                                pod(next.survivor()) + " as the survivor",
                                next.text());
                    case SERVING ->
                        new Phrase(
                                "Recovering",
                                "start",
                                "started",
                                "a new cluster on " + pod(next.survivor()),
                                next.text());
                    case DONE ->
                        next.survivor() < 0
                                ? new Phrase("Recovering", "end", "ended", "the recovery without a change", next.text())
                                : new Phrase("Recovering", "complete", "completed", "the recovery", next.text());
                };
            case Action.ReadVolume volume ->
                new Phrase("Recovering", "create", "created", "the job that reads " + claim(volume.ordinal()));
            case Action.RunRecovery recovery ->
                new Phrase(
                        "Recovering",
                        "create",
                        "created",
                        "the job that creates a new cluster on " + claim(recovery.survivor()));
            case Action.DeleteRecoveryJobs _ ->
                new Phrase("Recovering", "delete", "deleted", "the jobs of the recovery");
            case Action.StartSurvivor survivor ->
                new Phrase("Recovering", "start", "started", pod(survivor.survivor()) + " alone");
        };
    }

    private String leaving(int ordinal) {
        return ordinal >= seen.intent().replicas() ? "ScalingDown" : "ReplacingMember";
    }

    private int currentPods() {
        return seen.set() == null ? 0 : seen.set().replicas();
    }

    private String pod(int ordinal) {
        return Names.pod(cluster, ordinal);
    }

    private String claim(int ordinal) {
        return "claim " + Names.claim(cluster, ordinal);
    }

    private static String pods(int number) {
        return number == 1 ? "1 pod" : number + " pods";
    }
}
