package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.AdvanceRecovery;
import dev.paxoskv.operator.plan.Action.ClearRecovery;
import dev.paxoskv.operator.plan.Action.ClearVolumeDeletion;
import dev.paxoskv.operator.plan.Action.CreateSet;
import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.DeleteRecoveryJobs;
import dev.paxoskv.operator.plan.Action.ReadVolume;
import dev.paxoskv.operator.plan.Action.RecordClaimCluster;
import dev.paxoskv.operator.plan.Action.RecordRecovery;
import dev.paxoskv.operator.plan.Action.RunRecovery;
import dev.paxoskv.operator.plan.Action.StartSurvivor;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import dev.paxoskv.operator.plan.Memory.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a cluster that lost the volumes of a majority, if the user requests it.
 *
 * <p>Members that the operator cannot reach are not lost. A member is ready only while there is a quorum, so one ready pod
 * is enough to reject the request. Otherwise, the operator stops all members and reads all volumes:
 * <ul>
 * <li>If the volumes of a majority are intact and may serve, it starts the members again, unless they are
 * {@link Copies copies}.
 * <li>Otherwise, the volume with the most data becomes a new cluster with one member, in its own pod. The operator deletes
 * the other volumes only if the user requests it while this member serves clients. It never deletes the volume of an
 * excluded member, or one that has the data of another cluster.
 * </ul>
 *
 * <p>A request that does not apply is removed from the spec, so that it cannot take effect later.
 */
final class Recovering {

    private Recovering() {}

    static Optional<Action> recovery(ClusterState now) {
        RecoveryMemory begun = now.memory().recovery();
        if (begun != null && begun.stage() != Stage.DONE) {
            return Optional.of(proceed(now, begun));
        }
        Intent.Recovery asked = now.intent().recovery();
        return asked == null ? Optional.empty() : Optional.of(begin(now, asked, begun));
    }

    private static Action begin(ClusterState now, Intent.Recovery asked, @Nullable RecoveryMemory last) {
        String known = now.memory().clusterId();
        if (last != null
                && last.oldClusterId().equals(asked.clusterId())
                && last.newClusterId().equals(known)) {
            return new ClearRecovery(true, "the recovery of this cluster is complete");
        }
        if (asked.expired()) {
            return reject("requestedAt must be within the last 15 minutes");
        }
        if (!asked.clusterId().equals(known) || asked.epoch() != now.memory().epoch()) {
            return reject("it names cluster " + asked.clusterId() + " at configEpoch " + asked.epoch()
                    + ", but the resource has " + known + " at " + now.memory().epoch());
        }
        return evidenceOfQuorum(now)
                .<Action>map(Recovering::unnecessary)
                .orElseGet(() -> now.pods().stream().anyMatch(PodView::silent)
                        ? unreachableNodes(now)
                        : new RecordRecovery(asked.clusterId()));
    }

    static Action reject(String text) {
        return new ClearRecovery(false, text);
    }

    /** Rejects the request of a cluster that has lost nothing, and names the way that keeps all writes. */
    static Action unnecessary(String evidence) {
        return reject(evidence + ". To replace a single member without losing a write, set the annotation"
                + " paxoskv.dev/replace to its id");
    }

    private static Optional<String> evidenceOfQuorum(ClusterState now) {
        if (now.hasMembership()) {
            return Optional.of("the members have a quorum");
        }
        return now.pods().stream()
                .filter(PodView::provesQuorum)
                .findFirst()
                .map(pod -> "pod " + now.name(pod)
                        + " is ready, which requires a quorum: check the network between the operator"
                        + " and the members");
    }

    /** Such pods may still run and serve clients. Only the user can confirm that their nodes are off. */
    private static Action unreachableNodes(ClusterState now) {
        return new Stop(
                Trouble.NODE_UNREACHABLE,
                "the recovery waits for "
                        + now.pods().stream()
                                .filter(PodView::silent)
                                .map(now::name)
                                .collect(Collectors.joining(", ")));
    }

    private static Action proceed(ClusterState now, RecoveryMemory begun) {
        Intent.Recovery asked = now.intent().recovery();
        if (asked != null && asked.deletesOtherVolumes() && !survivorServes(now, begun)) {
            return new ClearVolumeDeletion();
        }
        if (begun.stage() == Stage.SERVING) {
            return serve(now, begun);
        }
        if (begun.stage() == Stage.COMPARING) {
            if (asked == null) {
                return begun.jobs().isEmpty()
                        ? new AdvanceRecovery(Stage.DONE, -1, "the operator starts the members again")
                        : new DeleteRecoveryJobs(begun.newClusterId());
            }
            Optional<String> evidence = evidenceOfQuorum(now);
            if (evidence.isPresent()) {
                return unnecessary(evidence.get());
            }
        }
        Optional<Action> stop = Lifecycle.stopPods(now);
        if (stop.isPresent()) {
            return stop.get();
        }
        if (!now.pods().isEmpty()) {
            return now.pods().stream().anyMatch(PodView::silent)
                    ? unreachableNodes(now)
                    : new Wait(Why.RECOVERING, "waiting until all members have stopped");
        }
        return asked != null && begun.stage() == Stage.COMPARING ? compare(now, begun, asked) : convert(begun);
    }

    /** Reads the volume of each claim. By deleting a claim, the user confirms that its volume is lost. */
    private static Action compare(ClusterState now, RecoveryMemory begun, Intent.Recovery asked) {
        List<VolumeJob> readings = new ArrayList<>();
        for (ClaimView claim : now.claims()) {
            Optional<VolumeJob> reading = begun.jobs().stream()
                    .filter(job -> !job.converts() && job.ordinal() == claim.ordinal())
                    .findFirst();
            if (reading.isEmpty() && !claim.deleting()) {
                return new ReadVolume(claim.ordinal(), begun.newClusterId());
            }
            reading.filter(_ -> !claim.deleting()).ifPresent(readings::add);
        }
        for (VolumeJob job : readings) {
            if (job.state() == VolumeJob.State.RUNNING) {
                return new Wait(Why.RECOVERING, withDetail("reading the volume of " + now.name(job.ordinal()), job));
            }
            if (job.state() == VolumeJob.State.DONE && job.content() == null) {
                return new DeleteRecoveryJobs(begun.newClusterId());
            }
        }
        return readings.stream()
                .flatMap(job -> recordCluster(now, job).stream())
                .findFirst()
                .orElseGet(() -> new VolumeComparison(now, begun.oldClusterId(), readings).decide(asked));
    }

    /** The jobs are gone before any volume is deleted, so the claim must remember whose data its job has found. */
    private static Optional<Action> recordCluster(ClusterState now, VolumeJob reading) {
        String found = reading.content() == null ? null : reading.content().clusterId();
        return found == null
                ? Optional.empty()
                : now.claim(reading.ordinal())
                        .filter(claim -> !found.equals(claim.clusterId()))
                        .map(claim -> new RecordClaimCluster(claim.ordinal(), claim.uid(), claim.version(), found));
    }

    private static String withDetail(String text, VolumeJob job) {
        return job.text().isEmpty() ? text : text + ": " + job.text();
    }

    private static Action convert(RecoveryMemory begun) {
        VolumeJob job =
                begun.jobs().stream().filter(VolumeJob::converts).findFirst().orElse(null);
        if (job == null) {
            return new RunRecovery(begun.survivor(), begun.oldClusterId(), begun.newClusterId());
        }
        return switch (job.state()) {
            case RUNNING ->
                new Wait(Why.RECOVERING, withDetail("creating a new cluster on the volume of the survivor", job));
            case FAILED ->
                new Stop(
                        Trouble.RECOVERY_FAILED,
                        "cannot create a new cluster on the volume of the survivor: " + job.text()
                                + "; fix the cause, and delete the job to try again immediately");
            case DONE -> new AdvanceRecovery(Stage.SERVING, begun.survivor(), "its volume belongs to the new cluster");
        };
    }

    /** Starts the survivor. First deletes the finished jobs, because their pods keep the claims in use. */
    private static Action serve(ClusterState now, RecoveryMemory begun) {
        if (!begun.jobs().isEmpty()) {
            return new DeleteRecoveryJobs(begun.newClusterId());
        }
        SetView set = now.set();
        int survivor = begun.survivor();
        if (set == null) {
            return new CreateSet(0);
        }
        if (set.first() != survivor || set.replicas() != survivor + 1) {
            return new StartSurvivor(survivor, set.version());
        }
        if (!survivorServes(now, begun)) {
            return Lifecycle.restartBrokenPod(now)
                    .orElse(new Wait(Why.RECOVERING, "waiting until " + now.name(survivor) + " is ready"));
        }
        Optional<Action> mark = Repair.unmarkedClaim(now);
        if (mark.isPresent()) {
            return mark.get();
        }
        List<ClaimView> others = now.claims().stream()
                .filter(claim -> claim.ordinal() != survivor)
                .toList();
        return others.stream()
                .filter(claim -> !claim.isKept())
                .filter(claim -> claim.deleting()
                        || claim.clusterId() == null
                        || claim.clusterId().equals(begun.oldClusterId()))
                .findFirst()
                .map(old -> deleteOldVolume(now, survivor, old))
                .or(() -> keepVolumesOfExcluded(now, survivor, others))
                .or(() -> others.stream().findFirst().map(claim -> keepVolumeOfOtherCluster(now, survivor, claim)))
                .orElse(new AdvanceRecovery(Stage.DONE, survivor, "no volume of the old cluster exists"));
    }

    private static boolean survivorServes(ClusterState now, RecoveryMemory begun) {
        return now.hasMembership()
                && now.membership().clusterId().equals(begun.newClusterId())
                && now.pod(begun.survivor())
                        .map(PodView::report)
                        .filter(NodeReport::takesPart)
                        .isPresent();
    }

    private static Optional<Action> keepVolumesOfExcluded(ClusterState now, int survivor, List<ClaimView> others) {
        String pods = others.stream()
                .filter(ClaimView::isKept)
                .map(claim -> now.name(claim.ordinal()))
                .collect(Collectors.joining(", "));
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Stop(
                                Trouble.KEPT_VOLUMES,
                                now.name(survivor)
                                        + " serves clients alone. The operator keeps the claims of excluded members,"
                                        + " because they may have the only copy of a write: " + pods
                                        + ". Retain their volumes, and delete the claims yourself, so that new members can join"));
    }

    /** The request acknowledges only the loss of the data of the cluster that it names. */
    private static Action keepVolumeOfOtherCluster(ClusterState now, int survivor, ClaimView claim) {
        return new Stop(
                Trouble.OLD_VOLUMES,
                now.name(survivor) + " serves clients alone. The operator keeps the claim of "
                        + now.name(claim.ordinal())
                        + ", because it belongs to another cluster, " + claim.clusterId()
                        + ". Keep a copy of its volume, and delete the claim yourself, so that new members can join");
    }

    private static Action deleteOldVolume(ClusterState now, int survivor, ClaimView old) {
        if (old.deleting()) {
            return new Wait(Why.RECOVERING, "waiting until a volume of the old cluster is deleted");
        }
        Intent.Recovery asked = now.intent().recovery();
        return asked != null && asked.deletesOtherVolumes()
                ? new DeleteClaim(old.ordinal(), old.uid(), old.version(), "it belongs to the old cluster")
                : new Stop(
                        Trouble.OLD_VOLUMES,
                        now.name(survivor) + " serves clients alone. Check its data. Then set"
                                + " spec.recovery.deleteOtherVolumes to true, or delete the other claims yourself, so that new"
                                + " members can join");
    }
}
