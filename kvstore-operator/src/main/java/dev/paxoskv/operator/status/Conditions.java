package dev.paxoskv.operator.status;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.archive.Verification;
import dev.paxoskv.operator.dependent.MemberSettings;
import dev.paxoskv.operator.dependent.Monitor;
import dev.paxoskv.operator.observe.SpecReading.Rejection;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Intent;
import dev.paxoskv.operator.plan.Membership;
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
    private final ClaimProblems problems;
    private final MemberProblems members;
    private final Sentences sentences;

    /**
     * Prepares the conditions of a cluster.
     *
     * @param generation the latest generation that the operator applied; while it is paused, the resource may have a newer
     *     one
     */
    Conditions(Findings found, PaxosKVClusterStatus old, @Nullable Long generation, Instant now) {
        this.found = found;
        this.generation = generation;
        this.seen = found.seen().observation();
        this.conditions = new ConditionList(old.conditions(), generation, now);
        this.problems = new ClaimProblems(found);
        this.members = new MemberProblems(found);
        this.sentences = new Sentences(seen);
    }

    /** All conditions except {@code Stalled}, for the result of a {@link Diagnosis}. */
    List<Condition> build(List<Problem> diagnosis) {
        return Stream.of(
                        Stream.of(
                                available(),
                                ready(),
                                progressing(),
                                degraded(diagnosis),
                                encrypted(),
                                paused(),
                                specAccepted()),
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
        if (!found.isFormed()) {
            return condition("Available", false, "Bootstrapping", "the cluster is being formed");
        }
        return found.isUnreachable()
                ? condition("Available", true, "PodsReady", "pods are ready, which requires a quorum")
                : condition("Available", false, "QuorumLost", "the members have no quorum");
    }

    /** True only if the latest spec is fully applied, because scripts and GitOps tools wait for this condition. */
    private Condition ready() {
        Intent intent = seen.intent();
        Membership membership = seen.membership();
        long working = membership == null
                ? 0
                : membership.voters().stream().filter(members::works).count();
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
                && !found.spec().isUnsupported()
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
        if (action instanceof Action.Wait wait && wait.why() == Why.NO_QUORUM && !found.isFormed()) {
            return condition("Progressing", true, "Bootstrapping", "waiting until the first member is ready");
        }
        String text = action instanceof Action.Idle && !isSettled()
                ? "the members need no change, but a part of the spec is not applied: see the other conditions"
                : sentences.describe(action, found.outcome());
        return condition(
                "Progressing",
                action.mutates() || (action instanceof Action.Wait wait && isProgress(wait.why())),
                sentences.progress(action),
                waitsForPods(action) ? members.withTroubledPods(text) : text);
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

    private Condition degraded(List<Problem> diagnosis) {
        for (Problem problem : diagnosis) {
            if (problem.degraded() != null) {
                return condition("Degraded", true, problem.reason(), problem.degraded());
            }
        }
        String healthy = found.starting().isEmpty() ? "no member is down" : "a member starts as planned";
        return condition("Degraded", false, "AsExpected", healthy);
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
                Optional.of(condition("UsersApplied", false, Reason.UsersNotApplied.name(), text));
        };
    }

    /** Whether the cluster has the desired classes. Only if the spec lists them. */
    private Optional<Condition> classesApplied() {
        return Optional.ofNullable(found.classes())
                .map(reply -> reply.done()
                        ? condition("ClassesApplied", true, "ClassesInForce", "the cluster has the classes of the spec")
                        : condition("ClassesApplied", false, Reason.ClassesNotApplied.name(), reply.text()));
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
        PaxosKVClusterSpec spec = found.cluster().getSpec();
        boolean protectsPeers = MemberSettings.flag(spec, "peer-tls.enabled").orElse(true)
                && !MemberSettings.flag(spec, "peer-tls.self-signed").orElse(false);
        if (tls.problem() != null) {
            String reason = tls.pending() ? "WaitingForCertificate" : Reason.CertificateProblem.name();
            return condition("Encrypted", protectsPeers && accepts(TlsStage.REQUIRED), reason, tls.problem());
        }
        if (tls.desired() == TlsStage.OFF) {
            return condition(
                    "Encrypted",
                    false,
                    "Disabled",
                    "connections are not encrypted, and every client can change the members: set spec.tls.mode");
        }
        if (!protectsPeers) {
            return condition(
                    "Encrypted",
                    false,
                    "PeersUnprotected",
                    "anyone who reaches the peer port can read and change all data: remove peer-tls.enabled and"
                            + " peer-tls.self-signed from spec.config and spec.jvmOptions");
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
        if (found.spec().isUnsupported()) {
            return condition("Paused", true, Rejection.UNSUPPORTED, "see the condition SpecAccepted");
        }
        boolean paused = seen.intent().paused();
        return condition(
                "Paused",
                paused,
                paused ? "PausedByAnnotation" : "NotPaused",
                paused ? "remove the annotation paxoskv.dev/paused to continue" : "the operator is active");
    }

    private Condition specAccepted() {
        Rejection rejection = found.spec().rejection();
        if (rejection != null) {
            return condition("SpecAccepted", false, rejection.reason(), rejection.text());
        }
        Optional<String> ignored = IgnoredFields.warning(found);
        String more = ignored.map(text -> "; " + text).orElse("");
        return NewerSettings.warning(
                        found.cluster().getSpec(), found.seen().statuses().values())
                .map(text -> condition("SpecAccepted", true, "MembersTooOld", text + more))
                .or(() -> problems.largerVolumes()
                        .map(text -> condition("SpecAccepted", true, "VolumesLarger", text + more)))
                .or(() -> problems.otherClasses()
                        .map(text -> condition("SpecAccepted", true, "OtherStorageClass", text + more)))
                .or(() -> ignored.map(text -> condition("SpecAccepted", true, IgnoredFields.REASON, text)))
                .orElseGet(() -> condition("SpecAccepted", true, "Accepted", "the spec is valid"));
    }
}
