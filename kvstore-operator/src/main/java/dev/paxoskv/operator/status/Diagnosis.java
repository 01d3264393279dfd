package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Memory;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.RestoreJob;
import dev.paxoskv.operator.plan.VolumeJob;
import dev.paxoskv.operator.status.Problem.Stall;
import dev.paxoskv.operator.takeover.TakeoverState;
import dev.paxoskv.operator.tls.TlsState;
import dev.paxoskv.operator.users.UserKeeper;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the problems of a cluster, causes before their effects. {@code Degraded} reports the first one that degrades the
 * cluster, and {@link StalledCondition Stalled} the first one that is due.
 */
final class Diagnosis {
    private final Findings found;
    private final ClusterObservation seen;
    private final Kubectl kubectl;
    private final String name;
    private final MemberProblems members;
    private final ClaimProblems claims;
    private final Instant now;

    Diagnosis(Findings found, Instant now) {
        this.now = now;
        this.found = found;
        this.seen = found.seen().observation();
        this.kubectl = new Kubectl(found.cluster());
        this.name = seen.intent().name();
        this.members = new MemberProblems(found);
        this.claims = new ClaimProblems(found);
    }

    /**
     * A cluster that is paused, or whose spec is rejected, stalls only for its spec. After a change by the operator, the
     * observation is outdated, except for the certificate and the members that are out.
     */
    List<Problem> problems() {
        boolean isUnmanaged = found.spec().rejection() != null || seen.intent().paused();
        boolean isOutdated = isUnmanaged || found.hasNewSet() || found.outcome().result() == Outcome.Result.DONE;
        Optional<Problem> exclusion = new ExcludedMembers(found).problem();
        return Stream.of(
                        rejectedSpec().stream(),
                        excusedIf(isOutdated, stop()),
                        excusedIf(isUnmanaged, certificate(), exclusion),
                        excusedIf(
                                isOutdated,
                                waiting(),
                                job(),
                                members.silentPods(),
                                claims.fullVolumes(),
                                rejectedObjects(),
                                claims.foreignClaims(),
                                claims.deletedClaims(),
                                rejectedAction(),
                                blockedStep(),
                                members.missingPods(),
                                members.availability(exclusion).or(this::rejectedGrowth),
                                members.unstartedPod(),
                                members.learner(),
                                members.snapshot(),
                                Optional.ofNullable(found.takeover()).flatMap(this::takeover),
                                users(),
                                classes(),
                                Optional.ofNullable(found.archive()).flatMap(this::archive)))
                .flatMap(some -> some)
                .toList();
    }

    @SafeVarargs
    private static Stream<Problem> excusedIf(boolean isExcused, Optional<Problem>... problems) {
        Stream.Builder<Problem> present = Stream.builder();
        for (Optional<Problem> problem : problems) {
            problem.ifPresent(any -> present.add(any.excusedIf(isExcused)));
        }
        return present.build();
    }

    private Optional<Problem> rejectedSpec() {
        return Optional.ofNullable(found.spec().rejection())
                .map(rejection -> Problem.reported(rejection.reason(), kubectl.edit(rejection.text()))
                        .stalls(Stall.AT_ONCE));
    }

    /** Silent pods and foreign claims are problems of their own, which degrade the cluster and have the better advice. */
    private Optional<Problem> stop() {
        if (!(found.action() instanceof Action.Stop(Trouble trouble, String text))) {
            return Optional.empty();
        }
        Reason reason = Reason.of(trouble);
        String advice = kubectl.advise(text, command(trouble));
        if (trouble != Trouble.NODE_UNREACHABLE && trouble != Trouble.FOREIGN_CLAIM) {
            return Optional.of(Problem.degrading(reason, text, advice).atOnceIf(!isInFlux()));
        }
        Optional<Problem> cause = trouble == Trouble.FOREIGN_CLAIM ? claims.foreignClaims() : members.silentPods();
        return Optional.of(Problem.stalling(reason, cause.map(Problem::advice).orElse(advice))
                .atOnceIf(!isInFlux()));
    }

    /** The remains of an earlier cluster may disappear, and a node that starts may not know its cluster yet. */
    private boolean isInFlux() {
        return seen.pods().stream().anyMatch(pod -> pod.deleting() && !pod.silent())
                || seen.claims().stream().anyMatch(ClaimView::deleting)
                || found.seen().statuses().values().stream().anyMatch(node -> "starting".equals(node.state()));
    }

    private String command(Trouble trouble) {
        return switch (trouble) {
            case SPLIT_BRAIN, DISK_LOST, RESTORE_REJECTED, COPIED_CLAIM -> kubectl.describe("pvc");
            case RECOVERY_FAILED, VOLUMES_UNREADABLE -> describeJobs();
            case RESTORE_FAILED -> "logs job/" + Names.restore(name);
            case OLD_VOLUMES ->
                seen.intent().recovery() == null || seen.intent().recovery().deletesOtherVolumes()
                        ? kubectl.describe("pvc")
                        : kubectl.patch("{\"recovery\":{\"deleteOtherVolumes\":true}}");
            case KEPT_VOLUMES ->
                kubectl.releaseVolumes(names(seen.claims().stream().filter(ClaimView::isKept)));
            case VOLUMES_NOT_RETAINED -> kubectl.retainVolumes(names(seen.claimsToRetain().stream()));
            case STORAGE_CLASS ->
                seen.intent().replicas() == 1 && seen.membership() != null
                        ? "scale pkv " + name + " --replicas=3"
                        : kubectl.describe("pvc,pods");
            case NODE_UNREACHABLE -> kubectl.describe("pods");
            case FOREIGN_CLAIM -> "get pvc --show-labels";
        };
    }

    private List<String> names(Stream<ClaimView> some) {
        return some.map(claim -> Names.claim(name, claim.ordinal())).toList();
    }

    private Optional<Problem> certificate() {
        TlsState tls = found.tls();
        String text = tls.problem();
        if (text == null) {
            return Optional.empty();
        }
        TlsSpec spec = tls.spec();
        String command = tls.mode() == TlsSpec.Mode.CertManager
                ? "describe certificate " + Names.requested(name)
                : spec == null || spec.secretName() == null ? "get secrets" : "describe secret " + spec.secretName();
        String advice = kubectl.advise(text, command);
        if (tls.hasExpired(now) && !seen.intent().hibernate()) {
            return Optional.of(
                    Problem.degrading(Reason.CertificateExpired, text, advice).stalls(Stall.AT_ONCE));
        }
        return tls.pending() ? Optional.empty() : Optional.of(Problem.stalling(Reason.CertificateProblem, advice));
    }

    /** A wait that may need the user, with the reason that {@code Progressing} has for it. */
    private Optional<Problem> waiting() {
        if (!(found.action() instanceof Action.Wait(Why why, String text))) {
            return Optional.empty();
        }
        Memory.RecoveryMemory recovery = seen.memory().recovery();
        String command = switch (why) {
            case MANUAL -> manualStep();
            case UNSAFE -> members.waitsOnlyForSnapshots() ? null : kubectl.describe("pods");
            case RECOVERING ->
                recovery != null && recovery.stage() == Memory.Stage.SERVING ? kubectl.describe("pods,pvc") : null;
            case STORAGE_REJECTED -> kubectl.describe("pvc");
            default -> null;
        };
        return Optional.ofNullable(command)
                .map(next ->
                        Problem.reported(new Sentences(seen).progress(found.action()), kubectl.advise(text, next)));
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

    private Optional<Problem> job() {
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
                .map(obstacle -> Problem.stalling(Reason.JobNotStarted, kubectl.advise(obstacle, describeJobs())));
    }

    private String describeJobs() {
        return "describe jobs,pods -l app.kubernetes.io/instance=" + name;
    }

    private Optional<Problem> rejectedObjects() {
        return Optional.ofNullable(found.trouble()).map(text -> rejected(Reason.ObjectRejected, text));
    }

    private Optional<Problem> rejectedAction() {
        boolean matters = !(found.action() instanceof Action.GrowClaim growth && claims.changesClass(growth.ordinal()));
        return found.outcome().result() == Outcome.Result.REJECTED && matters
                ? Optional.of(rejected(Reason.ActionRejected, found.outcome().text()))
                : Optional.empty();
    }

    /** A wait that degrades the cluster. */
    private Optional<Problem> blockedStep() {
        if (!(found.action() instanceof Action.Wait(Why why, String text))) {
            return Optional.empty();
        }
        return switch (why) {
            case STALLED ->
                Optional.of(Problem.degrading(
                                Reason.RolloutStalled, text, kubectl.advise(text, kubectl.describe("statefulset,pods")))
                        .stalls(members.waitsOnlyForSnapshots() ? Stall.NEVER : Stall.AT_ONCE));
            case STORAGE_REJECTED -> Optional.of(rejected(Reason.ActionRejected, text));
            default -> Optional.empty();
        };
    }

    /** Counts only while no member is down, because the operator then has other work. */
    private Optional<Problem> rejectedGrowth() {
        return claims.growthRejection()
                .filter(_ -> !(found.action() instanceof Action.Idle))
                .map(text -> rejected(Reason.ActionRejected, text));
    }

    private Problem rejected(Reason reason, String text) {
        return Problem.degrading(reason, text, kubectl.advise(text, "describe pkv " + name));
    }

    /** Obstacles do not stall a trial whose follower works. */
    private Optional<Problem> takeover(TakeoverState state) {
        boolean isTrial = found.cluster().getSpec().cutover() == null
                && state.status() != null
                && state.status().lagMillis() != null;
        Problem problem = Problem.reported(state.reason().name(), kubectl.advise(state.text(), "describe pkv " + name));
        return switch (state.reason()) {
            case DryRunFailed, CutoverFailed, CopyUnusable, EtcdNeeded -> Optional.of(problem.stalls(Stall.AT_ONCE));
            case TakeoverBlocked, StoppingEtcd, GoingLive, Completing, Aborting -> Optional.of(problem);
            case Following -> isTrial ? Optional.empty() : Optional.of(problem);
            case Checking, WaitingForMembers, ReadyForCutover, DryRunPassed, CutoverComplete -> Optional.empty();
        };
    }

    private Optional<Problem> users() {
        return found.users() instanceof UserKeeper.Result.Failed(String text)
                ? Optional.of(Problem.stalling(Reason.UsersNotApplied, kubectl.advise(text, "edit pkv " + name)))
                : Optional.empty();
    }

    private Optional<Problem> classes() {
        return Optional.ofNullable(found.classes())
                .filter(reply -> !reply.done())
                .map(reply ->
                        Problem.stalling(Reason.ClassesNotApplied, kubectl.advise(reply.text(), "edit pkv " + name)));
    }

    private Optional<Problem> archive(ArchiveState state) {
        String command = switch (state.reason()) {
            case ArchiverDown -> "describe deployment " + Names.archiver(name);
            case ArchiverRejected -> "edit pkv " + name;
            case UpToDate, UpToDateWithGaps, UpToDateWithErrors, ArchiverStarting, Hibernating, ArchiveBehind -> null;
        };
        return Optional.ofNullable(command)
                .map(next -> Problem.reported(state.reason().name(), kubectl.advise(state.text(), next)));
    }
}
