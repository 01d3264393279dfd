package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Moves a cluster to another storage class: first the StatefulSet gets the class, and then one voter at a time is {@link
 * Repair replaced}. The next one leaves only when the cluster is complete again, so a class without volumes costs one member.
 *
 * <p>The old member leaves before the new one joins. An additional member would need a spare node, and would make the
 * scheduler place the successors unevenly.
 */
final class StorageMigration {

    private static final String TEXT = "the storage class changed";

    /** With fewer voters, the stop of one ends the quorum. */
    private static final int MIN_VOTERS = 3;

    private StorageMigration() {}

    /** Gives class and size to all future voters. It precedes {@link Joining}, which may wait forever for a wrong volume. */
    static Optional<Action> futureVoters(ClusterState now) {
        if (now.intent().frozen()) {
            return Optional.empty();
        }
        return template(now)
                .or(() -> now.claims().stream()
                        .filter(claim -> claim.ordinal() < now.intent().replicas() && !claim.deleting())
                        .filter(claim ->
                                claim.storageClass().isSuperseded(now.intent().storageClass())
                                        || staysTooSmall(now, claim))
                        .flatMap(claim -> abandon(now, claim).stream())
                        .findFirst()
                        .map(step ->
                                now.existingSet().storageBytes() == now.intent().storageBytes()
                                        ? step
                                        : Storage.recreateSet(now)));
    }

    /** A new member cannot catch up if the data does not fit, and its class may allow a larger size only for new claims. */
    private static boolean staysTooSmall(ClusterState now, ClaimView claim) {
        return claim.size().requestedBytes() < now.intent().storageBytes()
                && now.intent().setbacks().growth().containsKey(claim.ordinal())
                && now.membership().at(claim.ordinal()).filter(Member::caughtUp).isEmpty();
    }

    static Optional<Action> template(ClusterState now) {
        return now.intent().frozen()
                        || now.existingSet().storageClass().equals(now.intent().storageClass())
                ? Optional.empty()
                : Optional.of(Storage.recreateSet(now));
    }

    /** A marked claim stays, because its node could join without the change of the version that fails a late deletion. */
    private static Optional<Action> abandon(ClusterState now, ClaimView claim) {
        Optional<Member> member = now.membership().at(claim.ordinal());
        if (member.isPresent()) {
            return member.filter(any -> !any.voter())
                    .map(learner -> Leaving.next(now, learner, "its volume has another size or class"));
        }
        return claim.memberId() == null && claim.clusterId() == null
                ? Optional.of(new DeleteClaim(
                        claim.ordinal(),
                        claim.uid(),
                        claim.version(),
                        "it has another size or class, and no member used it"))
                : Optional.empty();
    }

    /** Replaces the leader last. A voter that has stopped is the only one whose peers all work, so it remains the choice. */
    static Optional<Action> nextVoter(ClusterState now) {
        if (!now.intent().rolls() || !isComplete(now)) {
            return Optional.empty();
        }
        return outdated(now).stream()
                .filter(member -> Leaving.othersWork(now, member) && !isOut(now, member))
                .findFirst()
                .flatMap(member -> isSettledWithout(now, member)
                        ? keepVolumes(now).or(() -> Repair.replace(now, member, TEXT))
                        : waitForMembers());
    }

    /** A new claim needs the name of the old one, so only its reclaim policy can retain an old volume. */
    static List<ClaimView> unretained(ClusterState now) {
        return outdated(now).stream()
                .flatMap(member -> now.claim(member.ordinal()).stream())
                .filter(claim -> !now.intent().deleteClaims() && !claim.volumeRetained())
                .toList();
    }

    private static Optional<Action> keepVolumes(ClusterState now) {
        String pods =
                unretained(now).stream().map(claim -> now.name(claim.ordinal())).collect(Collectors.joining(", "));
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of(new Stop(
                        Trouble.VOLUMES_NOT_RETAINED,
                        "the change of the storage class could delete the volumes of " + pods
                                + ", although deletionPolicy is Retain. Set their reclaim policy to Retain. If the operator"
                                + " may not read volumes, or you do not need them, replace each member with the annotation"
                                + " paxoskv.dev/replace"));
    }

    /** The user decides about a member whose volume may have the only copy of a write. */
    private static boolean isOut(ClusterState now, Member member) {
        return now.claim(member.ordinal()).filter(ClaimView::isKept).isPresent();
    }

    private static boolean isComplete(ClusterState now) {
        return now.membership().voters().size() >= MIN_VOTERS
                && IntStream.range(0, now.intent().replicas()).allMatch(ordinal -> hasVoter(now, ordinal));
    }

    private static boolean hasVoter(ClusterState now, int ordinal) {
        return now.membership().at(ordinal).filter(Member::voter).isPresent();
    }

    /** The others must be in the Service before they get the clients of this member. */
    private static boolean isSettledWithout(ClusterState now, Member member) {
        return now.existingSet().observed()
                && now.membership().settled()
                && now.pods().stream()
                        .filter(pod -> pod.ordinal() != member.ordinal() && hasVoter(now, pod.ordinal()))
                        .allMatch(PodView::ready);
    }

    /** The voters to replace, in order. Those that leave for a lower {@code spec.replicas} need no new volume. */
    static List<Member> outdated(ClusterState now) {
        return now.membership().voters().stream()
                .filter(member -> member.ordinal() < now.intent().replicas())
                .filter(member -> now.claim(member.ordinal())
                        .filter(claim ->
                                claim.storageClass().isOutdated(now.intent().storageClass()))
                        .isPresent())
                .sorted(Comparator.comparing(Member::leader).thenComparingInt(member -> -member.ordinal()))
                .toList();
    }

    /** Says why voters still have the old class. It follows all changes, so that it delays no repair. */
    static Optional<Action> unfinished(ClusterState now) {
        List<Member> outdated = outdated(now);
        if (outdated.isEmpty()) {
            return Optional.empty();
        }
        if (now.intent().replicas() < MIN_VOTERS) {
            return Optional.of(
                    new Stop(
                            Trouble.STORAGE_CLASS,
                            "the only member cannot change its storage class: set the previous class again, or have three members until the cluster is ready"));
        }
        return now.pods().stream()
                .filter(pod -> pod.late() && ClusterState.isDown(pod) && !pod.deleting())
                .filter(pod -> pod.ordinal() < now.intent().replicas() && !hasVoter(now, pod.ordinal()))
                .findFirst()
                .map(pod -> notStarted(now, pod))
                .or(() -> Rolling.stalled(now))
                .or(() -> Lifecycle.waitUntilReady(now))
                .or(() -> now.intent().rolls() ? waitForMembers() : waitForUser(now, outdated.getFirst()));
    }

    private static Action notStarted(ClusterState now, PodView pod) {
        return new Stop(
                Trouble.STORAGE_CLASS,
                now.name(pod) + " has not started on the storage class \""
                        + now.intent().storageClass() + "\": "
                        + Objects.requireNonNullElse(pod.trouble(), "Kubernetes reports no reason")
                        + "; the other members have all data. Fix the cause, or set the previous class again");
    }

    private static Optional<Action> waitForMembers() {
        return ClusterState.waitFor(Why.STARTING, "waiting until all pods are ready, to change the storage class");
    }

    private static Optional<Action> waitForUser(ClusterState now, Member next) {
        return ClusterState.waitFor(
                Why.MANUAL,
                now.name(next.ordinal()) + " has the old storage class: replace its member " + next.id()
                        + ", because updateStrategy.type is Manual");
    }
}
