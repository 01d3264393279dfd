package dev.paxoskv.operator.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Decides on the next action for a cluster: the first rule that applies. A reconciliation makes at most one change.
 *
 * <p>The planner stores no operations in progress. The next action only depends on the observed and the desired state, so
 * the next reconciliation continues after a crash. Only {@code spec.replicas} decides whether to scale up or down, never the
 * numbers of pods and members. A lost pod or disk looks the same as one that should go.
 *
 * <p>All rules guarantee:
 * <ul>
 * <li>A member leaves the configuration before it loses its volume or its place in the StatefulSet.
 * <li>A pod exists before it becomes a member.
 * <li>Nothing is removed unless the remaining voters have a quorum that has caught up.
 * <li>A cluster is formed once.
 * </ul>
 *
 * <p>Finally, {@link Exclusions} and {@link ForeignClaims} check the chosen action.
 *
 * <p>Stateless and thread-safe.
 */
public final class Planner {

    /** The rules in their order. The first one that applies decides. */
    static final List<Rule> RULES = List.of(
            Lifecycle::paused,
            Storage::urgent,
            Exclusions::record,
            Recovering::recovery,
            Lifecycle::hibernation,
            Copies::copiedClaims,
            Lifecycle::splitBrain,
            Restoring::restore,
            Lifecycle::missingSet,
            Forming::bootstrap,
            Lifecycle::noQuorum,
            Lifecycle::memberWithoutPod,
            Repair::lostDisk,
            Repair::unmarkedClaim,
            StorageMigration::futureVoters,
            Joining::learners,
            Joining::podsWithoutMember,
            Repair::replacement,
            Lifecycle::frozen,
            Scaling::excessPods,
            Scaling::excessClaims,
            Storage::newClaims,
            Storage::claimOwners,
            Rolling::roll,
            Scaling::missingPods,
            StorageMigration::nextVoter,
            Scaling::excessMembers,
            StorageMigration::unfinished,
            Rolling::stalled,
            Lifecycle::waitUntilReady,
            Storage::rejectedGrowth,
            Storage::pendingGrowth);

    private final List<Rule> rules;
    private final BiFunction<ClusterState, Action, Action> guard;

    public Planner() {
        this(RULES);
    }

    /** With other rules, for tests. */
    Planner(List<Rule> rules) {
        this(rules, (now, action) -> ForeignClaims.guard(now, Exclusions.guard(now, action)));
    }

    /** With other rules and another guard, which may replace the chosen action. For tests. */
    Planner(List<Rule> rules, BiFunction<ClusterState, Action, Action> guard) {
        this.rules = List.copyOf(rules);
        this.guard = guard;
    }

    /** Returns the next action. */
    public Action decide(ClusterObservation observation) {
        ClusterState now = new ClusterState(observation);
        for (Rule rule : rules) {
            Optional<Action> action = rule.apply(now);
            if (action.isPresent()) {
                return guard.apply(now, action.get());
            }
        }
        return new Action.Idle();
    }
}
