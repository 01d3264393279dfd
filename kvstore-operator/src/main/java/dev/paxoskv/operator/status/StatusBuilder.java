package dev.paxoskv.operator.status;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.act.Outcome;
import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import dev.paxoskv.operator.api.v1alpha1.MemberStatus.Role;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus.Phase;
import dev.paxoskv.operator.api.v1alpha1.TlsStatus;
import dev.paxoskv.operator.archive.ArchiveState;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.Membership;
import dev.paxoskv.operator.plan.PodView;
import dev.paxoskv.operator.plan.TlsStage;
import dev.paxoskv.operator.users.DefaultLogin;
import dev.paxoskv.operator.users.UserKeeper;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the status from the results of a reconciliation. Keeps the old value of anything that is unknown now, such as the
 * members without a quorum.
 */
@Singleton
public final class StatusBuilder {

    private final Clock clock;
    private final StalledCondition stalled = new StalledCondition();

    @Inject
    public StatusBuilder(Clock clock) {
        this.clock = clock;
    }

    /** The status after a reconciliation. */
    public PaxosKVClusterStatus build(Findings found) {
        PaxosKVClusterStatus old = Objects.requireNonNullElse(found.cluster().getStatus(), PaxosKVClusterStatus.NONE);
        ClusterObservation seen = found.seen().observation();
        Membership membership = seen.membership();
        List<MemberStatus> members = members(found, old);
        Long generation = seen.intent().paused() && !found.spec().isUnsupported()
                ? old.observedGeneration()
                : found.cluster().getMetadata().getGeneration();
        Instant now = clock.instant();
        List<Problem> problems = new Diagnosis(found, now).problems();
        return new PaxosKVClusterStatus(
                generation,
                clusterId(found, old),
                membership == null ? old.configEpoch() : Long.toString(membership.epoch()),
                membership == null
                        ? old.replicas()
                        : Integer.valueOf(membership.voters().size()),
                (int) members.stream().filter(MemberStatus::ready).count(),
                Names.CLUSTER + "=" + found.cluster().getMetadata().getName(),
                leader(found),
                oldestVersion(found).orElse(found.spec().lastVersion(old)),
                members,
                tls(found),
                loginByDefault(found),
                found.loginRequired() == null ? old.loginRequired() : found.loginRequired(),
                recovery(found, old),
                found.archive() == null ? null : found.archive().window(),
                found.takeover() == null ? null : found.takeover().status(),
                stalled.addTo(
                        new Conditions(found, old, generation, now).build(problems),
                        problems,
                        found.cluster(),
                        old,
                        now));
    }

    /** Whether the status has changed, apart from the progress of the log, and that of the archive within a minute. */
    public static boolean hasChanged(@Nullable PaxosKVClusterStatus old, PaxosKVClusterStatus now) {
        return old == null || !withoutProgress(old).equals(withoutProgress(now));
    }

    private static PaxosKVClusterStatus withoutProgress(PaxosKVClusterStatus status) {
        List<MemberStatus> members = Objects.requireNonNullElse(status.members(), List.<MemberStatus>of()).stream()
                .map(member -> new MemberStatus(
                        member.name(),
                        member.memberId(),
                        member.role(),
                        member.ready(),
                        member.version(),
                        null,
                        member.pvcUid(),
                        member.node(),
                        member.zone(),
                        member.excluded()))
                .toList();
        return new PaxosKVClusterStatus(
                status.observedGeneration(),
                status.clusterId(),
                status.configEpoch(),
                status.replicas(),
                status.readyReplicas(),
                status.selector(),
                status.leader(),
                status.version(),
                members,
                status.tls(),
                status.loginByDefault(),
                status.loginRequired(),
                status.recovery(),
                status.archive() == null ? null : ArchiveState.withoutProgress(status.archive()),
                status.follow(),
                status.conditions());
    }

    private static TlsStatus tls(Findings found) {
        List<PodView> pods = found.seen().observation().pods();
        boolean accepted = !pods.isEmpty() && pods.stream().allMatch(pod -> pod.tls() != TlsStage.OFF);
        return new TlsStatus(
                found.tls().mode(),
                accepted,
                found.tls().expiresAt(),
                found.tls().spec());
    }

    private static boolean loginByDefault(Findings found) {
        return switch (found.users()) {
            case UserKeeper.Result.Done(boolean enabled, boolean listed) -> enabled && !listed;
            case UserKeeper.Result.Kept _ -> false;
            case UserKeeper.Result.Unwanted _, UserKeeper.Result.Failed _ ->
                DefaultLogin.isRequired(found.cluster(), found.tls().mode());
        };
    }

    private static @Nullable String clusterId(Findings found, PaxosKVClusterStatus old) {
        Membership membership = found.seen().observation().membership();
        return membership == null ? old.clusterId() : membership.clusterId();
    }

    private static @Nullable RecoveryStatus recovery(Findings found, PaxosKVClusterStatus old) {
        return switch (found.action()) {
            case Action.RecordRecovery begun
            when found.outcome().newId() != null ->
                new RecoveryStatus(
                        Phase.Comparing,
                        null,
                        begun.oldClusterId(),
                        Objects.requireNonNull(found.outcome().newId()));
            case Action.AdvanceRecovery next
            when old.recovery() != null ->
                new RecoveryStatus(
                        phase(next),
                        next.survivor() < 0
                                ? null
                                : Names.pod(found.cluster().getMetadata().getName(), next.survivor()),
                        old.recovery().oldClusterId(),
                        old.recovery().newClusterId());
            default -> old.recovery();
        };
    }

    private static Phase phase(Action.AdvanceRecovery next) {
        return switch (next.stage()) {
            case COMPARING -> Phase.Comparing;
            case CONVERTING -> Phase.Converting;
            case SERVING -> Phase.Serving;
            case DONE -> next.survivor() < 0 ? Phase.Abandoned : Phase.Completed;
        };
    }

    private static @Nullable String leader(Findings found) {
        Membership membership = found.seen().observation().membership();
        return membership == null
                ? null
                : membership
                        .leader()
                        .filter(leader -> leader.ordinal() >= 0)
                        .map(leader -> Names.pod(found.cluster().getMetadata().getName(), leader.ordinal()))
                        .orElse(null);
    }

    private static Optional<String> oldestVersion(Findings found) {
        return found.seen().statuses().values().stream()
                .map(AdminWire.Status::version)
                .filter(version -> !version.isEmpty())
                .min(Comparator.comparing(StatusBuilder::sortable));
    }

    /** Adds leading zeros to numbers, so that 1.10 comes after 1.9. */
    private static String sortable(String version) {
        return java.util.regex.Pattern.compile("[0-9]{1,9}")
                .matcher(version)
                .replaceAll(number -> "0".repeat(9 - number.group().length()) + number.group());
    }

    private static List<MemberStatus> members(Findings found, PaxosKVClusterStatus old) {
        ClusterObservation seen = found.seen().observation();
        String name = found.cluster().getMetadata().getName();
        Map<String, MemberStatus> before = new HashMap<>();
        Objects.requireNonNullElse(old.members(), List.<MemberStatus>of())
                .forEach(member -> before.put(member.name(), member));
        Membership membership = seen.membership();
        IntStream ordinals = IntStream.concat(
                Stream.concat(
                                seen.pods().stream().map(PodView::ordinal),
                                seen.claims().stream()
                                        .map(ClaimView::ordinal)
                                        .filter(ordinal ->
                                                ordinal < seen.intent().replicas()))
                        .mapToInt(Integer::intValue),
                membership == null
                        ? before.values().stream()
                                .filter(member -> member.role() != Role.None)
                                .mapToInt(member -> Names.ordinalOfPod(name, member.name()))
                        : membership.members().stream().mapToInt(Membership.Member::ordinal));
        List<MemberStatus> members = new ArrayList<>();
        for (int ordinal :
                new TreeSet<>(ordinals.filter(any -> any >= 0).boxed().toList())) {
            String pod = Names.pod(name, ordinal);
            boolean isNoMember = membership != null && membership.at(ordinal).isEmpty();
            members.add(member(found, pod, ordinal, isNoMember ? null : before.get(pod)));
        }
        return members;
    }

    private static MemberStatus member(Findings found, String pod, int ordinal, @Nullable MemberStatus before) {
        ClusterObservation seen = found.seen().observation();
        AdminWire.Status status = found.seen().statuses().get(ordinal);
        Optional<ClaimView> claim =
                seen.claims().stream().filter(any -> any.ordinal() == ordinal).findFirst();
        Membership membership = seen.membership();
        Optional<Membership.Member> member = membership == null ? Optional.empty() : membership.at(ordinal);
        Role role = membership == null
                ? roleBefore(before)
                : member.map(StatusBuilder::role).orElse(Role.None);
        String known = member.map(Membership.Member::id).orElse(before == null ? null : before.memberId());
        return new MemberStatus(
                pod,
                status == null ? known : status.memberId(),
                role,
                status != null && status.ready(),
                status == null ? (before == null ? null : before.version()) : status.version(),
                status == null ? (before == null ? null : before.appliedIndex()) : Long.toString(status.appliedIndex()),
                claim.map(ClaimView::uid).orElse(null),
                found.places().of(ordinal).node(),
                found.places().of(ordinal).zone(),
                new ExcludedMembers(found).causeOf(ordinal));
    }

    /** Without a quorum, there is no leader. */
    private static Role roleBefore(@Nullable MemberStatus before) {
        if (before == null) {
            return Role.None;
        }
        return before.role() == Role.Leader ? Role.Voter : before.role();
    }

    private static Role role(Membership.Member member) {
        return member.leader() ? Role.Leader : member.voter() ? Role.Voter : Role.Learner;
    }

    /** Whether an outcome needs an event: the action changed something, or failed. */
    public static boolean isEvent(Outcome outcome) {
        return outcome.result() == Outcome.Result.DONE || outcome.result() == Outcome.Result.REJECTED;
    }
}
