package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.AddLearner;
import dev.paxoskv.operator.plan.Action.Bootstrap;
import dev.paxoskv.operator.plan.Action.CreateSet;
import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.PrepareRestore;
import dev.paxoskv.operator.plan.Action.RecordBootstrap;
import dev.paxoskv.operator.plan.Action.RecordRecovery;
import dev.paxoskv.operator.plan.Action.RecordRestore;
import dev.paxoskv.operator.plan.Action.Remove;
import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.SetReplicas;
import dev.paxoskv.operator.plan.Action.StartRestore;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Planners with deliberate mistakes. */
enum Mistake {
    /** The StatefulSet follows the number of members, so a lost disk looks like a request to scale down. */
    COUNTS_COMPARED_INSTEAD_OF_INTENT(rules -> first(rules, now -> {
        SetView set = now.set();
        int members = now.hasMembership() ? now.membership().members().size() : 0;
        return set != null
                        && members > 0
                        && set.replicas() > members
                        && members >= now.intent().replicas() - 1
                ? Optional.of(new SetReplicas(set.replicas() - 1, set.version()))
                : Optional.empty();
    })),
    /** Scaling down deletes the pod before it removes the member. */
    MEMBER_REMOVED_AFTER_THE_POD(rules -> before(rules, Place.LOST_DISK, now -> {
        SetView set = now.existingSet();
        return set.replicas() > now.intent().replicas()
                ? Optional.of(new SetReplicas(set.replicas() - 1, set.version()))
                : Optional.empty();
    })),
    /** A rollout starts with the leader. */
    LEADER_FIRST(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.pods().stream()
                    .filter(pod -> pod.outdated() && !pod.deleting())
                    .filter(pod -> now.membership()
                            .leader()
                            .filter(leader -> leader.ordinal() == pod.ordinal())
                            .isPresent())
                    .findFirst()
                    .map(pod -> new RestartPod(pod.ordinal(), pod.uid(), true, "wrong")))),
    /** A rollout restarts the next pod without waiting for the previous one. */
    ROLLOUT_WITHOUT_WAITING(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.pods().stream()
                    .filter(pod -> pod.outdated() && !pod.deleting())
                    .filter(pod -> now.membership()
                            .leader()
                            .filter(leader -> leader.ordinal() == pod.ordinal())
                            .isEmpty())
                    .findFirst()
                    .map(pod -> new RestartPod(pod.ordinal(), pod.uid(), true, "wrong")))),
    /** Scaling down removes the leader without a leadership transfer. */
    LEADER_REMOVED(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.membership().voters().stream()
                    .filter(member -> member.ordinal() >= now.intent().replicas() && member.leader())
                    .findFirst()
                    .map(member -> new Remove(now.membership().epoch(), member.ordinal(), member.id(), "wrong")))),
    /** Scaling down removes the member with the lowest ordinal. This happens if names are sorted as text: -9 after -10. */
    WRONG_MEMBER_REMOVED(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.membership().voters().stream()
                    .filter(member -> !member.leader()
                            && now.membership().voters().size() > now.intent().replicas()
                            && now.majorityAfterRemoving(member))
                    .min(Comparator.comparingInt(Member::ordinal))
                    .map(member -> new Remove(now.membership().epoch(), member.ordinal(), member.id(), "wrong")))),
    /** A member is removed while it is in the Service. */
    REMOVED_WHILE_SERVING(rules -> removing(rules, action -> action instanceof Action.StopMember)),

    /** A member is removed while its stopping pod still has connections. */
    REMOVED_WHILE_STOPPING(rules ->
            removing(rules, action -> action instanceof Action.Wait wait && wait.why() == Action.Why.SCALING_DOWN)),

    /** A replacement deletes the claim before it removes the member. */
    CLAIM_DELETED_BEFORE_THE_MEMBER(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.claims().stream()
                    .filter(claim -> !claim.deleting() && claim.nodeGone())
                    .findFirst()
                    .map(claim -> new DeleteClaim(claim.ordinal(), claim.uid(), claim.version(), "wrong")))),
    /** A claim without a pod counts as unused. */
    CLAIMS_OF_ABSENT_PODS_DELETED(rules -> first(
            rules,
            now -> now.claims().stream()
                    .filter(claim -> now.intent().deleteClaims() && !claim.deleting())
                    .filter(claim -> now.pod(claim.ordinal()).isEmpty())
                    .findFirst()
                    .map(claim -> new DeleteClaim(claim.ordinal(), claim.uid(), claim.version(), "wrong")))),
    /** Any empty disk of ordinal 0 bootstraps a cluster. */
    BOOTSTRAPPED_ON_ANY_EMPTY_DISK(rules -> before(
            rules,
            Place.BOOTSTRAP,
            now -> now.pod(0)
                    .map(PodView::report)
                    .filter(report -> report.clusterId() == null && !now.hasMembership())
                    .map(report -> now.formingRecord() == null
                            ? new RecordBootstrap(report.memberId())
                            : new Bootstrap(0, "cluster-b", report.memberId())))),
    /** The operator restores a backup to any volume with the right name. */
    RESTORED_OVER_OLD_DATA(rules -> before(
            rules,
            Place.RESTORE,
            now -> now.claim(0)
                    .filter(_ -> now.intent().restores() && now.formingRecord() == null)
                    .map(claim -> new RecordRestore(claim.uid())))),
    /** The operator creates the pods while the restore is still running. */
    PODS_CREATED_DURING_RESTORE(rules -> before(rules, Place.RESTORE, now -> {
        RestoreJob job = now.restoreJob();
        return now.set() == null && job != null && job.stage() == RestoreJob.Stage.RUNNING
                ? Optional.of(new CreateSet(1))
                : Optional.empty();
    })),
    /** After the loss of the first disk, the operator restores the backup to another one. */
    RESTORED_AGAIN(rules -> before(
            rules,
            Place.RESTORE,
            now -> now.pod(0)
                    .map(PodView::report)
                    .filter(report -> report.clusterId() == null && now.formingRecord() instanceof RestoreRecord)
                    .map(_ -> {
                        RestoreJob job = now.restoreJob();
                        return job == null ? new PrepareRestore("cluster-a") : new StartRestore(job.version());
                    }))),
    /** The operator adds a pod as a member before it removes the previous member with the same ordinal. */
    MEMBER_ADDED_BEFORE_REMOVAL(rules -> before(
            rules,
            Place.LOST_DISK,
            now -> now.pods().stream()
                    .filter(pod -> pod.report() != null && !pod.deleting())
                    .filter(pod -> now.membership().member(idOf(pod)).isEmpty())
                    .findFirst()
                    .map(pod -> new AddLearner(now.membership().epoch(), pod.ordinal(), idOf(pod))))),
    /** The operator does not remove unneeded learners. */
    UNNEEDED_LEARNERS_KEPT(rules -> without(rules, Place.LEARNERS)),
    /** The operator does not revert a manual change of the StatefulSet's replicas. */
    MANUAL_SCALE_IGNORED(rules -> before(
            without(rules, Place.MEMBER_WITHOUT_POD),
            Place.NO_QUORUM,
            now -> now.hasMembership() ? Optional.empty() : ClusterState.waitFor(Action.Why.NO_QUORUM, "wrong"))),
    /** Unreachable members count as lost. */
    RECOVERY_OF_A_SERVING_CLUSTER(rules -> {
        List<Rule> changed = new ArrayList<>(rules);
        changed.set(
                Place.RECOVERY.index,
                now -> now.intent().recovery() != null
                                && !now.hasMembership()
                                && now.memory().recovery() == null
                        ? Optional.of(new RecordRecovery(now.intent().recovery().clusterId()))
                        : Recovering.recovery(now));
        return changed;
    }),
    /** Volumes grow only while there is a quorum. */
    GROWTH_NEEDS_QUORUM(rules -> before(without(rules, Place.URGENT_STORAGE), Place.LOST_DISK, Storage::urgent)),

    /** Pods use any claim with the right name. */
    FOREIGN_CLAIMS_USED(UnaryOperator.identity()) {
        @Override
        Planner planner() {
            return new Planner(rules(), (_, action) -> action);
        }
    },
    /** The operator does not annotate claims with their member, so late deletions succeed. */
    CLAIMS_NOT_MARKED(rules -> replace(
            rules,
            now -> now.pods().stream()
                    .filter(pod -> pod.ordinal() < now.intent().replicas() && !pod.deleting())
                    .filter(pod -> now.membership().at(pod.ordinal()).isEmpty() && pod.report() != null)
                    .filter(pod -> !now.membership().removed().contains(idOf(pod)))
                    .filter(pod -> now.membership().settled()
                            && now.claim(pod.ordinal())
                                    .filter(claim -> !claim.deleting())
                                    .isPresent())
                    .findFirst()
                    .map(pod -> new AddLearner(now.membership().epoch(), pod.ordinal(), idOf(pod)))));

    // The functions are stateless lambdas of this enum.
    @SuppressWarnings("ImmutableEnumChecker")
    private final UnaryOperator<List<Rule>> change;

    Mistake(UnaryOperator<List<Rule>> change) {
        this.change = change;
    }

    private static String idOf(PodView pod) {
        NodeReport report = pod.report();
        return report == null ? "" : report.memberId();
    }

    Planner planner() {
        return new Planner(rules());
    }

    List<Rule> rules() {
        return change.apply(Planner.RULES);
    }

    /** The indexes of the planner's rules, because method references cannot be compared. */
    private enum Place {
        URGENT_STORAGE(1),
        RECOVERY(3),
        RESTORE(7),
        MISSING_SET(8),
        BOOTSTRAP(9),
        NO_QUORUM(10),
        MEMBER_WITHOUT_POD(11),
        LOST_DISK(12),
        UNMARKED_CLAIM(13),
        LEARNERS(15),
        OUTSIDERS(16);

        private final int index;

        Place(int index) {
            this.index = index;
        }
    }

    /** Removes the last member instead of a step of scaling down. */
    private static List<Rule> removing(List<Rule> rules, Predicate<Action> step) {
        return before(
                rules,
                Place.LOST_DISK,
                now -> Scaling.excessMembers(now)
                        .filter(step)
                        .flatMap(_ -> now.membership().voters().stream().max(Comparator.comparingInt(Member::ordinal)))
                        .map(member -> new Remove(now.membership().epoch(), member.ordinal(), member.id(), "wrong")));
    }

    private static List<Rule> first(List<Rule> rules, Rule wrong) {
        return insert(rules, Place.MISSING_SET.index + 1, wrong);
    }

    private static List<Rule> before(List<Rule> rules, Place place, Rule wrong) {
        return insert(rules, place.index, wrong);
    }

    private static List<Rule> insert(List<Rule> rules, int index, Rule wrong) {
        List<Rule> changed = new ArrayList<>(rules);
        changed.add(index, wrong);
        return changed;
    }

    /** Replaces a rule with one that does nothing, so that the indexes of the other rules do not change. */
    private static List<Rule> without(List<Rule> rules, Place place) {
        List<Rule> changed = new ArrayList<>(rules);
        changed.set(place.index, _ -> Optional.empty());
        return changed;
    }

    private static List<Rule> replace(List<Rule> rules, Rule wrong) {
        List<Rule> marked = without(rules, Place.UNMARKED_CLAIM);
        return insert(marked, Place.OUTSIDERS.index, wrong);
    }
}
