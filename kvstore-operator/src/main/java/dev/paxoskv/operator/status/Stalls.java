package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.observe.SpecReading.Rejection;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.Memory;
import dev.paxoskv.operator.plan.NodeReport;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.RestoreJob;
import dev.paxoskv.operator.plan.SetView;
import dev.paxoskv.operator.plan.VolumeJob;
import dev.paxoskv.operator.takeover.TakeoverState;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the problems of a cluster that the operator cannot solve, and the command for each. */
final class Stalls {
    /** Members may be down during these steps, which take as long as the data needs. */
    private static final Set<Why> AT_WORK = Set.of(Why.RECOVERING, Why.RESTORING, Why.CATCHING_UP, Why.SETTLING);

    /** How a member's status begins while it receives a snapshot. After release 0.3, its progress follows. */
    private static final String COPIES = "this member is lagging and copies the state of another member";

    private final Findings found;
    private final ClusterObservation seen;
    private final List<Condition> conditions;
    private final Kubectl kubectl;
    private final String name;

    Stalls(Findings found, List<Condition> conditions) {
        this.found = found;
        this.seen = found.seen().observation();
        this.conditions = conditions;
        this.kubectl = new Kubectl(found.cluster());
        this.name = seen.intent().name();
    }

    /** All problems, causes before their effects. An observation says little if the operator has changed something since. */
    List<Stall> all() {
        Rejection rejection = found.spec().rejection();
        if (rejection != null) {
            return List.of(Stall.certain(rejection.reason(), kubectl.edit(rejection.text())));
        }
        if (seen.intent().paused()) {
            return List.of();
        }
        if (found.hasNewSet() || found.outcome().result() == Outcome.Result.DONE) {
            return Stream.concat(certificate().stream(), new ExcludedMembers(found).stall().stream())
                    .toList();
        }
        boolean copies = waitsOnlyForSnapshots();
        return Stream.of(
                        stop(),
                        certificate(),
                        new ExcludedMembers(found).stall(),
                        waiting().filter(stall -> !copies || !isWaitForMember(stall)),
                        missingPods(),
                        job(),
                        degraded().filter(stall -> !copies || !isWaitForMember(stall)),
                        unstartedPod(),
                        learner(),
                        snapshots(),
                        Optional.ofNullable(found.takeover()).flatMap(this::takeover),
                        reported("UsersNotApplied", "edit pkv " + name),
                        reported("ClassesNotApplied", "edit pkv " + name),
                        reported("ArchiverDown", "describe deployment " + Names.archiver(name)),
                        reported("ArchiverRejected", "edit pkv " + name))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Stall> stop() {
        if (!(found.action() instanceof Action.Stop(Action.Trouble trouble, String text))) {
            return Optional.empty();
        }
        String reason = Conditions.reason(trouble);
        return Optional.of(
                new Stall(reason, kubectl.advise(message(reason).orElse(text), command(trouble)), !isInFlux()));
    }

    /** The remains of an earlier cluster may disappear, and a node that starts may not know its cluster yet. */
    private boolean isInFlux() {
        return seen.pods().stream().anyMatch(pod -> pod.deleting() && !pod.silent())
                || seen.claims().stream().anyMatch(ClaimView::deleting)
                || found.seen().statuses().values().stream().anyMatch(node -> "starting".equals(node.state()));
    }

    private String command(Action.Trouble trouble) {
        return switch (trouble) {
            case SPLIT_BRAIN, DISK_LOST, RESTORE_REJECTED, COPIED_CLAIM -> describe("pvc");
            case RECOVERY_FAILED, VOLUMES_UNREADABLE -> describeJobs();
            case RESTORE_FAILED -> "logs job/" + Names.restore(name);
            case OLD_VOLUMES ->
                found.cluster().getSpec().recovery() == null
                        ? describe("pvc")
                        : kubectl.patch("{\"recovery\":{\"deleteOtherVolumes\":true}}");
            case STORAGE_CLASS ->
                seen.intent().replicas() == 1 && seen.membership() != null
                        ? "scale pkv " + name + " --replicas=3"
                        : describe("pvc,pods");
            case NODE_UNREACHABLE -> describe("pods");
            case FOREIGN_CLAIM -> "get pvc --show-labels";
        };
    }

    /** Obstacles do not stall a trial whose follower works. */
    private Optional<Stall> takeover(TakeoverState state) {
        String reason = state.reason().name();
        String text = kubectl.advise(state.text(), "describe pkv " + name);
        boolean isTrial = found.cluster().getSpec().cutover() == null
                && state.status() != null
                && state.status().lagMillis() != null;
        return switch (state.reason()) {
            case DryRunFailed, CutoverFailed, CopyUnusable, EtcdNeeded -> Optional.of(Stall.certain(reason, text));
            case TakeoverBlocked, StoppingEtcd, GoingLive, Completing, Aborting ->
                Optional.of(Stall.possible(reason, text));
            case Following -> isTrial ? Optional.empty() : Optional.of(Stall.possible(reason, text));
            case Checking, WaitingForMembers, ReadyForCutover, DryRunPassed, CutoverComplete -> Optional.empty();
        };
    }

    private Optional<Stall> certificate() {
        TlsSpec spec = found.tls().spec();
        String command = found.tls().mode() == TlsSpec.Mode.CertManager
                ? "describe certificate " + Names.requested(name)
                : spec == null || spec.secretName() == null ? "get secrets" : "describe secret " + spec.secretName();
        return message("CertificateExpired")
                .map(text -> Stall.certain("CertificateExpired", kubectl.advise(text, command)))
                .or(() -> reported("CertificateProblem", command));
    }

    private Optional<Stall> waiting() {
        if (!(found.action() instanceof Action.Wait(Why why, String text))) {
            return Optional.empty();
        }
        String reason = new Sentences(seen).progress(found.action());
        return switch (why) {
            case STALLED -> Optional.of(Stall.certain(reason, kubectl.advise(text, describe("statefulset,pods"))));
            case MANUAL -> Optional.of(Stall.possible(reason, kubectl.advise(text, manualStep())));
            case UNSAFE -> Optional.of(Stall.possible(reason, kubectl.advise(text, describe("pods"))));
            case RECOVERING ->
                Optional.ofNullable(seen.memory().recovery())
                        .filter(begun -> begun.stage() == Memory.Stage.SERVING)
                        .map(_ -> Stall.possible(reason, kubectl.advise(text, describe("pods,pvc"))));
            case STORAGE_REJECTED -> Optional.of(Stall.possible(reason, kubectl.advise(text, describe("pvc"))));
            default -> Optional.empty();
        };
    }

    private String manualStep() {
        return seen.nextToMigrate()
                .filter(_ -> seen.pods().stream().noneMatch(PodView::outdated))
                .map(member -> "annotate --overwrite pkv " + name + " " + PaxosKVCluster.REPLACE + "=" + member.id())
                .orElseGet(() -> "delete pod " + firstOutdatedPod());
    }

    private String firstOutdatedPod() {
        return Names.pod(
                name,
                seen.pods().stream()
                        .filter(PodView::outdated)
                        .mapToInt(PodView::ordinal)
                        .min()
                        .orElse(0));
    }

    private Optional<Stall> missingPods() {
        return Optional.ofNullable(seen.set())
                .map(SetView::missing)
                .map(pods -> new Stall(
                        "PodMissing", kubectl.advise(pods.text(), "describe statefulset " + name), pods.late()));
    }

    private Optional<Stall> job() {
        Stream<String> restore = Optional.ofNullable(seen.restoreJob()).stream()
                .filter(job -> job.stage() == RestoreJob.Stage.RUNNING)
                .map(RestoreJob::text);
        Stream<String> recovery = Optional.ofNullable(seen.memory().recovery()).stream()
                .flatMap(begun -> begun.jobs().stream())
                .filter(job -> job.state() == VolumeJob.State.RUNNING)
                .map(VolumeJob::text);
        return Stream.concat(restore, recovery)
                .filter(obstacle -> !obstacle.isEmpty())
                .findFirst()
                .map(obstacle -> Stall.possible("JobNotStarted", kubectl.advise(obstacle, describeJobs())));
    }

    private Optional<Stall> degraded() {
        boolean atWork = found.action() instanceof Action.Wait wait && AT_WORK.contains(wait.why());
        return conditions.stream()
                .filter(condition -> condition.getType().equals("Degraded")
                        && condition.getStatus().equals("True"))
                .filter(condition ->
                        !atWork || !Set.of("MemberDown", "QuorumLost").contains(condition.getReason()))
                .findFirst()
                .map(condition ->
                        Stall.possible(condition.getReason(), advice(condition.getReason(), condition.getMessage())))
                .map(stall -> stall.reason().equals("MemberDown") ? stall.about(readyPods()) : stall);
    }

    /** Drains stop one member after the other, and the operator may never see all of them ready. */
    private String readyPods() {
        return seen.pods().stream()
                .filter(PodView::ready)
                .map(PodView::ordinal)
                .toList()
                .toString();
    }

    /** A learner may take any time while it advances. */
    private Optional<Stall> learner() {
        Membership membership = seen.membership();
        for (PodView pod : seen.pods()) {
            NodeReport report = pod.report();
            if (membership != null
                    && report != null
                    && !detail(pod).startsWith(COPIES)
                    && membership
                            .member(report.memberId())
                            .filter(member -> !member.voter() && !member.caughtUp())
                            .isPresent()) {
                String podName = Names.pod(name, pod.ordinal());
                String cause = "the learner " + podName + " stays at log index " + report.appliedSlot();
                return Optional.of(Stall.possible("CatchingUp", kubectl.advise(cause, "logs " + podName))
                        .about(cause));
            }
        }
        return Optional.empty();
    }

    private String detail(PodView pod) {
        return Optional.ofNullable(found.seen().statuses().get(pod.ordinal()))
                .map(AdminWire.Status::detail)
                .orElse("");
    }

    private boolean waitsOnlyForSnapshots() {
        List<PodView> unready = seen.pods().stream().filter(pod -> !pod.ready()).toList();
        return !unready.isEmpty()
                && unready.stream().allMatch(pod -> detail(pod).startsWith(COPIES));
    }

    private static boolean isWaitForMember(Stall stall) {
        return Set.of("MemberDown", "RolloutStalled", "WaitingForQuorum").contains(stall.reason());
    }

    /** The log index stands still during a snapshot, so only the progress that the member reports counts. */
    private Optional<Stall> snapshots() {
        return seen.pods().stream()
                .filter(pod -> detail(pod).startsWith(COPIES + ":"))
                .findFirst()
                .map(pod -> {
                    String podName = Names.pod(name, pod.ordinal());
                    String cause = "the snapshot for " + podName + " does not advance"
                            + detail(pod).substring(COPIES.length());
                    return Stall.possible("CatchingUp", kubectl.advise(cause, "logs " + podName))
                            .about(cause);
                });
    }

    /** Kubernetes reports a missing class only in the events of the claim. */
    private String missingVolume(PodView pod) {
        return seen.claims().stream()
                .filter(claim ->
                        claim.ordinal() == pod.ordinal() && claim.size().blank())
                .findFirst()
                .map(claim -> "; the PVC " + Names.claim(name, pod.ordinal()) + " has no volume of the storage class "
                        + claim.storageClass().actual())
                .orElse("");
    }

    private String firstMissingVolume() {
        return seen.pods().stream()
                .map(this::missingVolume)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String advice(String reason, String text) {
        return switch (reason) {
            case "QuorumLost" -> kubectl.advise(text + ifVolumesAreLost(), describe("pods"));
            case "VolumeFull" -> kubectl.edit(text);
            case "ClaimDeleted", "ForeignClaim" -> kubectl.advise(text, "get pvc --show-labels");
            case "ObjectRejected", "ActionRejected" -> kubectl.advise(text, "describe pkv " + name);
            case "MembersUnreachable" -> kubectl.advise(text, "describe networkpolicies");
            default -> kubectl.advise(text + firstMissingVolume(), describe("pods"));
        };
    }

    private String ifVolumesAreLost() {
        List<String> empty = seen.pods().stream()
                .filter(pod -> pod.report() != null && pod.report().clusterId() == null)
                .map(pod -> Names.pod(name, pod.ordinal()))
                .toList();
        return empty.isEmpty() || seen.memory().clusterId() == null
                ? ""
                : ". The volumes of " + String.join(", ", empty)
                        + " are empty. If those of a majority are lost for good, recover the cluster, which can lose writes: "
                        + kubectl.recovery(seen.memory(), false);
    }

    /** If a pod waits for a volume, only the events of the pod or of its claim say why. */
    private Optional<Stall> unstartedPod() {
        return seen.pods().stream()
                .filter(pod -> !pod.ready() && pod.report() == null)
                .findFirst()
                .map(pod -> {
                    String podName = Names.pod(name, pod.ordinal());
                    String cause = podName + " does not answer" + (pod.trouble() == null ? "" : ": " + pod.trouble())
                            + missingVolume(pod);
                    String command = "describe pod/" + podName + " pvc/" + Names.claim(name, pod.ordinal());
                    return Stall.possible("MemberDown", kubectl.advise(cause, command))
                            .about(podName);
                });
    }

    /** The problem that another condition reports with this reason. */
    private Optional<Stall> reported(String reason, String command) {
        return message(reason).map(text -> Stall.possible(reason, kubectl.advise(text, command)));
    }

    private Optional<String> message(String reason) {
        return conditions.stream()
                .filter(condition -> condition.getReason().equals(reason))
                .map(Condition::getMessage)
                .findFirst();
    }

    private String describe(String kinds) {
        return "describe " + kinds + " -l " + Names.CLUSTER + "=" + name;
    }

    private String describeJobs() {
        return "describe jobs,pods -l app.kubernetes.io/instance=" + name;
    }
}
