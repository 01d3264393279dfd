package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An observation with the queries that the rules need. */
final class ClusterState {

    private final ClusterObservation observation;

    ClusterState(ClusterObservation observation) {
        this.observation = observation;
    }

    /** The name of a pod, for messages. */
    String name(PodView pod) {
        return name(pod.ordinal());
    }

    String name(int ordinal) {
        return intent().name() + "-" + ordinal;
    }

    Intent intent() {
        return observation.intent();
    }

    Memory memory() {
        return observation.memory();
    }

    @Nullable FormingRecord formingRecord() {
        return observation.forming();
    }

    @Nullable RestoreJob restoreJob() {
        return observation.restoreJob();
    }

    /** Whether a node reports that it belongs to a cluster. */
    boolean isFormed() {
        return hasMembership() || reports().anyMatch(report -> report.clusterId() != null);
    }

    @Nullable SetView set() {
        return observation.set();
    }

    /** The StatefulSet, for rules after the one that creates it. */
    SetView existingSet() {
        SetView set = observation.set();
        if (set == null) {
            throw new IllegalStateException("there is no StatefulSet, which an earlier rule should have seen");
        }
        return set;
    }

    /** The configuration, for rules after the one for clusters without a quorum. */
    Membership membership() {
        Membership membership = observation.membership();
        if (membership == null) {
            throw new IllegalStateException(
                    "there is no confirmed configuration, which an earlier rule should have seen");
        }
        return membership;
    }

    boolean isCopy() {
        return observation.isCopy();
    }

    boolean hasMembership() {
        return observation.membership() != null;
    }

    List<PodView> pods() {
        return observation.pods();
    }

    List<ClaimView> claims() {
        return observation.claims();
    }

    Optional<PodView> pod(int ordinal) {
        return pods().stream().filter(pod -> pod.ordinal() == ordinal).findFirst();
    }

    Optional<ClaimView> claim(int ordinal) {
        return claims().stream().filter(claim -> claim.ordinal() == ordinal).findFirst();
    }

    /** Whether a claim of another application has the name that the pod with this ordinal uses. */
    boolean isForeignClaim(int ordinal) {
        return observation.foreignClaims().contains(ordinal);
    }

    /**
     * Whether the volume of a pod is deleted with the pod, because its claim was deleted. The claim exists while the pod
     * runs, unless its finalizer was removed too.
     */
    boolean isClaimDeleted(PodView pod) {
        return claim(pod.ordinal())
                .map(claim -> claim.deleting() || isCreatedTooLate(claim))
                .orElse(!isForeignClaim(pod.ordinal()));
    }

    /**
     * Whether a paused operator created this claim for a restore that has used another claim. That one is deleted, but a pod
     * may still run on its volume.
     */
    boolean isCreatedTooLate(ClaimView claim) {
        return claim.restoration() == ClaimView.Restoration.PREPARED
                && formingRecord() instanceof RestoreRecord recorded
                && !recorded.claimUid().equals(claim.uid());
    }

    int topClaim() {
        return claims().stream().mapToInt(ClaimView::ordinal).max().orElse(-1);
    }

    Stream<NodeReport> reports() {
        return pods().stream().map(PodView::report).filter(report -> report != null);
    }

    /** The highest ordinal of a member in the status or in the reports of the nodes; -1 if there is none. */
    int topKnownMember() {
        int reported = reports()
                .flatMap(report -> report.knownOrdinals().stream())
                .mapToInt(Integer::intValue)
                .max()
                .orElse(-1);
        return Math.max(memory().topOrdinal(), reported);
    }

    /** The pod whose node reports the id of the given member. */
    Optional<PodView> podOf(Member member) {
        return pod(member.ordinal()).filter(pod -> reports(pod, member.id()));
    }

    static boolean reports(PodView pod, String memberId) {
        NodeReport report = pod.report();
        return report != null && report.memberId().equals(memberId);
    }

    /** Whether a member counts for a quorum: it votes, its node answers, and it has caught up. */
    boolean works(Member member) {
        return member.voter()
                && member.caughtUp()
                && podOf(member)
                        .filter(pod -> !pod.deleting())
                        .map(PodView::report)
                        .filter(NodeReport::takesPart)
                        .isPresent();
    }

    /** Whether the other voters have a quorum while the pod is down and its member stays in the configuration. */
    boolean majorityWithout(PodView target) {
        return working(member -> member.ordinal() != target.ordinal())
                >= majority(membership().voters().size());
    }

    /** Whether the remaining voters have a quorum after a voter is removed. */
    boolean majorityAfterRemoving(Member target) {
        return majorityAfterRemoving(target, _ -> true);
    }

    /** The same, but does not count members that the operator will replace. */
    boolean lastingMajorityAfterRemoving(Member target) {
        return majorityAfterRemoving(target, member -> !Repair.needsReplacement(this, member));
    }

    private boolean majorityAfterRemoving(Member target, Predicate<Member> counted) {
        int left = (int) membership().voters().stream()
                .filter(member -> !member.equals(target))
                .count();
        return left > 0 && working(member -> !member.equals(target) && counted.test(member)) >= majority(left);
    }

    private int working(Predicate<Member> which) {
        return (int)
                membership().voters().stream().filter(which).filter(this::works).count();
    }

    static int majority(int voters) {
        return voters / 2 + 1;
    }

    /**
     * The best new leader among the members that work. Prefers members that stay, and then pods with the current template.
     */
    Optional<Member> successorOf(Member leader) {
        return membership().voters().stream()
                .filter(member -> !member.equals(leader) && member.ordinal() >= 0 && works(member))
                .min(Comparator.comparingInt(this::successorRank).thenComparingInt(Member::ordinal));
    }

    private int successorRank(Member member) {
        boolean leaves = member.ordinal() >= intent().replicas();
        return leaves ? 2 : isOutdated(member) ? 1 : 0;
    }

    private boolean isOutdated(Member member) {
        return pod(member.ordinal()).filter(PodView::outdated).isPresent();
    }

    /** Whether a pod is not ready and its node does not answer. */
    static boolean isDown(PodView pod) {
        return pod.report() == null && !pod.ready();
    }

    static Optional<Action> waitFor(Action.Why why, String text) {
        return Optional.of(new Action.Wait(why, text));
    }
}
