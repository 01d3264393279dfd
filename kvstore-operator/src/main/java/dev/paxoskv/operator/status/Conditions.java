package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.archive.Verification;
import dev.paxoskv.operator.dependent.Monitor;
import dev.paxoskv.operator.observe.SpecReading.Rejection;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.BootstrapRecord;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Intent;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.MissingPods;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.takeover.TakeoverState;
import dev.paxoskv.operator.tls.TlsState;
import dev.paxoskv.operator.users.UserKeeper;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions of a cluster. The reason of each is for programs, the message for users. */
public final class Conditions {

    private final Findings found;
    private final @Nullable Long generation;
    private final ClusterObservation seen;
    private final ConditionList conditions;
    private final Problems problems;
    private final Sentences sentences;
    private final Instant now;

    /**
     * Prepares the conditions of a cluster.
     *
     * @param generation the latest generation that the operator applied; while it is paused, the resource may have a newer
     *     one
     */
    Conditions(Findings found, PaxosKVClusterStatus old, @Nullable Long generation, Instant now) {
        this.found = found;
        this.now = now;
        this.generation = generation;
        this.seen = found.seen().observation();
        this.conditions = new ConditionList(old.conditions(), generation, now);
        this.problems = new Problems(found);
        this.sentences = new Sentences(seen);
    }

    List<Condition> build() {
        return Stream.of(
                        Stream.of(
                                available(), ready(), progressing(), degraded(), encrypted(), paused(), specAccepted()),
                        Stream.of(
                                        monitored(),
                                        usersApplied(),
                                        classesApplied(),
                                        archived(),
                                        archiveVerified(),
                                        takenOver())
                                .flatMap(Optional::stream),
                        PlacementConditions.of(found, conditions))
                .flatMap(some -> some)
                .toList();
    }

    private Condition condition(String type, boolean status, String reason, String message) {
        return conditions.set(type, status, reason, message);
    }

    /** A pod is ready only while there is a quorum. So ready pods are sufficient if the operator reaches no member. */
    private Condition available() {
        if (seen.membership() != null) {
            return condition("Available", true, "QuorumReachable", "the members have a quorum");
        }
        if (seen.intent().hibernate()) {
            return condition("Available", false, "Hibernating", "spec.hibernate is true");
        }
        if (!isFormed()) {
            return condition("Available", false, "Bootstrapping", "the cluster is being formed");
        }
        return isUnreachable()
                ? condition("Available", true, "PodsReady", "pods are ready, which requires a quorum")
                : condition("Available", false, "QuorumLost", "the members have no quorum");
    }

    /** The first member of a new cluster needs a moment to become the leader. */
    private boolean isFormed() {
        boolean starts = !seen.pods().isEmpty() && seen.pods().stream().noneMatch(pod -> pod.ready() || pod.late());
        return seen.memory().clusterId() != null || (seen.forming() instanceof BootstrapRecord && !starts);
    }

    private boolean isUnreachable() {
        return seen.membership() == null && seen.pods().stream().anyMatch(PodView::ready);
    }

    /** True only if the latest spec is fully applied, because scripts and GitOps tools wait for this condition. */
    private Condition ready() {
        Intent intent = seen.intent();
        Membership membership = seen.membership();
        long working = membership == null
                ? 0
                : membership.voters().stream().filter(problems::works).count();
        boolean complete = membership != null
                && working == intent.replicas()
                && membership.members().size() == intent.replicas();
        String count = working + " of " + intent.replicas() + " members are ready";
        if (!complete) {
            return condition("Ready", false, "MembersNotReady", count);
        }
        return isSettled()
                ? condition("Ready", true, "AllMembersReady", count)
                : condition("Ready", false, "SpecNotApplied", count + ", but the latest spec is not fully applied yet");
    }

    private boolean isSettled() {
        boolean atRest = found.action() instanceof Action.Idle
                || (found.action() instanceof Action.Wait wait && wait.why() == Why.PAUSED && isUpToDate());
        return atRest
                && !found.hasNewSet()
                && found.trouble() == null
                && found.tls().problem() == null
                && (found.classes() == null || found.classes().done())
                && !(found.users() instanceof UserKeeper.Result.Failed);
    }

    private boolean isUpToDate() {
        return Objects.equals(generation, found.cluster().getMetadata().getGeneration())
                && seen.set() != null
                && seen.set().observed()
                && seen.pods().stream().noneMatch(PodView::outdated);
    }

    private Condition progressing() {
        Action action = found.action();
        if (found.hasNewSet() && !action.mutates()) {
            String text = found.set().text();
            return condition("Progressing", true, "RollingUpdate", text.isEmpty() ? "changed the StatefulSet" : text);
        }
        if (action instanceof Action.Wait wait && wait.why() == Why.NO_QUORUM && !isFormed()) {
            return condition("Progressing", true, "Bootstrapping", "waiting until the first member is ready");
        }
        String text = action instanceof Action.Idle && !isSettled()
                ? "the members need no change, but a part of the spec is not applied: see the other conditions"
                : sentences.describe(action, found.outcome());
        return condition(
                "Progressing",
                action.mutates() || (action instanceof Action.Wait wait && isProgress(wait.why())),
                sentences.progress(action),
                waitsForPods(action) ? withPods(text, problems.troubled()) : text);
    }

    private static boolean waitsForPods(Action action) {
        return action instanceof Action.Wait wait
                && (wait.why() == Why.BOOTSTRAPPING || wait.why() == Why.STARTING || wait.why() == Why.ROLLING);
    }

    private static boolean isProgress(Why why) {
        return switch (why) {
            case PAUSED, HIBERNATING, FROZEN, STORAGE_REJECTED, NO_QUORUM, UNREACHABLE, STALLED, MANUAL, UNSAFE ->
                false;
            case RECOVERING,
                    RESTORING,
                    BOOTSTRAPPING,
                    STARTING,
                    SETTLING,
                    CATCHING_UP,
                    ROLLING,
                    REPLACING,
                    SCALING_DOWN,
                    RESIZING -> true;
        };
    }

    private Condition degraded() {
        if (found.action() instanceof Action.Stop(Action.Trouble trouble, String text)
                && trouble != Action.Trouble.FOREIGN_CLAIM
                && trouble != Action.Trouble.NODE_UNREACHABLE) {
            return condition("Degraded", true, reason(trouble), text);
        }
        if (found.tls().hasExpired(now) && !seen.intent().hibernate()) {
            return condition(
                    "Degraded",
                    true,
                    "CertificateExpired",
                    String.valueOf(found.tls().problem()));
        }
        if (seen.pods().stream().anyMatch(PodView::silent)) {
            return condition("Degraded", true, reason(Action.Trouble.NODE_UNREACHABLE), problems.silentPods());
        }
        Optional<String> full = problems.fullVolumes();
        if (full.isPresent() && seen.ordinalsOfDeletedClaims().isEmpty()) {
            return condition("Degraded", true, "VolumeFull", full.get());
        }
        if (found.trouble() != null) {
            return condition("Degraded", true, "ObjectRejected", found.trouble());
        }
        if (!seen.foreignClaims().isEmpty()) {
            return condition("Degraded", true, reason(Action.Trouble.FOREIGN_CLAIM), problems.foreignClaims());
        }
        if (!seen.ordinalsOfDeletedClaims().isEmpty()) {
            return condition("Degraded", true, "ClaimDeleted", problems.deletedClaims());
        }
        if (found.outcome().result() == Outcome.Result.REJECTED
                && !(found.action() instanceof Action.GrowClaim growth && problems.changesClass(growth.ordinal()))) {
            return condition("Degraded", true, "ActionRejected", found.outcome().text());
        }
        return members();
    }

    /** The reason for a problem that only a user can fix. */
    public static String reason(Action.Trouble trouble) {
        return switch (trouble) {
            case SPLIT_BRAIN -> "SplitBrain";
            case DISK_LOST -> "DiskLost";
            case RECOVERY_FAILED -> "RecoveryFailed";
            case VOLUMES_UNREADABLE -> "VolumesUnreadable";
            case OLD_VOLUMES -> "OldVolumes";
            case NODE_UNREACHABLE -> "NodeUnreachable";
            case RESTORE_REJECTED -> "RestoreRejected";
            case RESTORE_FAILED -> "RestoreFailed";
            case STORAGE_CLASS -> "StorageClassStalled";
            case COPIED_CLAIM -> "CopiedClaim";
            case FOREIGN_CLAIM -> "ForeignClaim";
        };
    }

    private Condition members() {
        if (found.action() instanceof Action.Wait(Why why, String text) && why == Why.STALLED) {
            return condition("Degraded", true, "RolloutStalled", text);
        }
        if (found.action() instanceof Action.Wait(Why why, String text) && why == Why.STORAGE_REJECTED) {
            return condition("Degraded", true, "ActionRejected", text);
        }
        MissingPods missing = seen.set() == null ? null : seen.set().missing();
        if (missing != null) {
            return condition(
                    "Degraded",
                    true,
                    "PodMissing",
                    new Kubectl(found.cluster())
                            .advise(
                                    missing.text(),
                                    "describe statefulset " + seen.intent().name()));
        }
        Optional<String> excluded = problems.excluded();
        if (excluded.isPresent() && !isUnreachable()) {
            return condition("Degraded", true, seen.membership() == null ? "QuorumLost" : "MemberDown", excluded.get());
        }
        boolean onlyMemberStarts =
                seen.memory().topOrdinal() == 0 && found.starting().contains(0);
        if (isFormed() && seen.membership() == null && !seen.intent().hibernate() && !onlyMemberStarts) {
            return isUnreachable()
                    ? condition("Degraded", true, "MembersUnreachable", "the operator cannot reach the members")
                    : condition(
                            "Degraded",
                            true,
                            "QuorumLost",
                            withPods("the members have no quorum", problems.troubled()));
        }
        List<String> down = problems.down();
        String rejection = problems.growthRejection().orElse(null);
        if (down.isEmpty() && rejection != null && !(found.action() instanceof Action.Idle)) {
            return condition("Degraded", true, "ActionRejected", rejection);
        }
        String healthy = found.starting().isEmpty() ? "no member is down" : "a member starts as planned";
        return down.isEmpty()
                ? condition("Degraded", false, "AsExpected", healthy)
                : condition("Degraded", true, "MemberDown", withPods("members are not ready", down));
    }

    private static String withPods(String text, List<String> pods) {
        return pods.isEmpty() ? text : text + ": " + String.join("; ", pods);
    }

    /** Whether Prometheus knows the members. Only if the spec requests it. */
    private Optional<Condition> monitored() {
        return switch (found.monitoring()) {
            case Monitor.Result.Unwanted _ -> Optional.empty();
            case Monitor.Result.Kept _ ->
                Optional.of(condition("Monitored", true, "ServiceMonitorApplied", "the ServiceMonitor exists"));
            case Monitor.Result.Missing _ ->
                Optional.of(condition(
                        "Monitored",
                        false,
                        "PrometheusOperatorMissing",
                        "this Kubernetes cluster has no kind ServiceMonitor: install the Prometheus operator, or set"
                                + " spec.monitoring.serviceMonitor to false"));
            case Monitor.Result.Rejected(String text) ->
                Optional.of(condition("Monitored", false, "ServiceMonitorRejected", text));
        };
    }

    /** Whether the cluster has the desired users and roles. Only if the operator manages them. */
    private Optional<Condition> usersApplied() {
        return switch (found.users()) {
            case UserKeeper.Result.Unwanted _, UserKeeper.Result.Kept _ -> Optional.empty();
            case UserKeeper.Result.Done(boolean enabled, boolean listed) ->
                Optional.of(condition(
                        "UsersApplied",
                        true,
                        enabled ? "LoginRequired" : "LoginDisabled",
                        enabled ? loginText(listed) : "clients do not log in: spec.auth.enabled is false"));
            case UserKeeper.Result.Failed(String text) ->
                Optional.of(condition("UsersApplied", false, "UsersNotApplied", text));
        };
    }

    /** Whether the cluster has the desired classes. Only if the spec lists them. */
    private Optional<Condition> classesApplied() {
        return Optional.ofNullable(found.classes())
                .map(reply -> reply.done()
                        ? condition("ClassesApplied", true, "ClassesInForce", "the cluster has the classes of the spec")
                        : condition("ClassesApplied", false, "ClassesNotApplied", reply.text()));
    }

    /** Whether recent writes can be restored. Only if the cluster has an archive. */
    private Optional<Condition> archived() {
        return Optional.ofNullable(found.archive())
                .map(state -> condition(
                        ArchiveState.CONDITION,
                        state.reason().isArchived(),
                        state.reason().name(),
                        state.text()));
    }

    private Optional<Condition> archiveVerified() {
        return Optional.ofNullable(found.archive())
                .map(ArchiveState::verification)
                .map(result -> conditions.set(
                        Verification.CONDITION, result.status(), result.reason().name(), result.text()));
    }

    private Optional<Condition> takenOver() {
        return Optional.ofNullable(found.takeover())
                .map(state -> condition(
                        TakeoverState.CONDITION,
                        state.reason() == TakeoverState.Reason.CutoverComplete,
                        state.reason().name(),
                        state.text()));
    }

    private String loginText(boolean listed) {
        return listed
                ? "clients must log in"
                : "clients must log in with the Secret "
                        + Names.app(found.cluster().getMetadata().getName());
    }

    /** Whether all connections use TLS. */
    private Condition encrypted() {
        TlsState tls = found.tls();
        if (tls.problem() != null) {
            String reason = tls.pending() ? "WaitingForCertificate" : "CertificateProblem";
            return condition("Encrypted", accepts(TlsStage.REQUIRED), reason, tls.problem());
        }
        if (tls.desired() == TlsStage.OFF) {
            return condition(
                    "Encrypted",
                    false,
                    "Disabled",
                    "connections are not encrypted, and every client can change the members: set spec.tls.mode");
        }
        if (!accepts(tls.desired())) {
            return condition("Encrypted", false, "Changing", "the members restart one at a time to use TLS");
        }
        return tls.desired() == TlsStage.REQUIRED
                ? condition("Encrypted", true, "Required", "all connections use TLS")
                : condition(
                        "Encrypted",
                        false,
                        "PlaintextAllowed",
                        "the members also accept connections without TLS: set spec.tls.allowPlaintext to false when"
                                + " all clients use https");
    }

    private boolean accepts(TlsStage stage) {
        return seen.pods().stream().allMatch(pod -> pod.tls() == stage);
    }

    private Condition paused() {
        boolean paused = seen.intent().paused();
        return condition(
                "Paused",
                paused,
                paused ? "PausedByAnnotation" : "NotPaused",
                paused ? "remove the annotation paxoskv.dev/paused to continue" : "the operator is active");
    }

    private Condition specAccepted() {
        Rejection rejection = found.spec().rejection();
        return rejection == null
                ? OldMembers.warning(
                                found.cluster().getSpec(),
                                found.seen().statuses().values())
                        .map(text -> condition("SpecAccepted", true, "MembersTooOld", text))
                        .or(() -> problems.largerVolumes()
                                .map(text -> condition("SpecAccepted", true, "VolumesLarger", text)))
                        .or(() -> problems.otherClasses()
                                .map(text -> condition("SpecAccepted", true, "OtherStorageClass", text)))
                        .orElseGet(() -> condition("SpecAccepted", true, "Accepted", "the spec is valid"))
                : condition("SpecAccepted", false, rejection.reason(), rejection.text());
    }
}
