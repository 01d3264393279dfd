package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.Bootstrap;
import dev.paxoskv.operator.plan.Action.CreateClaim;
import dev.paxoskv.operator.plan.Action.CreateSet;
import dev.paxoskv.operator.plan.Action.RecordBootstrap;
import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.SetReplicas;
import dev.paxoskv.operator.plan.Action.StartSurvivor;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import java.util.stream.IntStream;

/**
 * Rejects actions that would use claims of other applications.
 *
 * <p>A pod uses the claim with its name, even if another application created it. So the operator creates no pod for such a
 * claim, and forms no cluster on it. It also stops no pod that would return to one, because the claim that the pod uses may
 * have been deleted and replaced.
 */
final class ForeignClaims {

    private ForeignClaims() {}

    /** Returns the action, or a stop if the action would use a claim of another application. */
    static Action guard(ClusterState now, Action action) {
        return newlyUsed(now, action)
                .filter(now::isForeignClaim)
                .boxed()
                .findFirst()
                .<Action>map(ordinal -> new Stop(
                        Trouble.FOREIGN_CLAIM,
                        "a claim of another application has the name that " + now.name(ordinal) + " needs"))
                .orElse(action);
    }

    /** The ordinals whose claims an action starts to use, immediately or when their pods start again. */
    private static IntStream newlyUsed(ClusterState now, Action action) {
        return switch (action) {
            case CreateSet(int replicas) -> newPods(now, 0, replicas);
            case SetReplicas(int replicas, String _) ->
                IntStream.concat(
                        newPods(
                                now,
                                now.existingSet().first() > 0
                                        ? 0
                                        : now.existingSet().replicas(),
                                replicas),
                        hibernatingPods(now, replicas));
            case StartSurvivor(int survivor, String _) -> IntStream.of(survivor);
            case RestartPod(int ordinal, String _, boolean _, String _) -> IntStream.of(ordinal);
            case Action.StopMember(int ordinal, String _, boolean _) -> IntStream.of(ordinal);
            case CreateClaim(int ordinal) -> IntStream.of(ordinal);
            case Bootstrap(int ordinal, String _, String _) -> IntStream.of(ordinal);
            case RecordBootstrap _ -> IntStream.of(0);
            case Action.Idle _,
                    Action.Wait _,
                    Stop _,
                    Action.RecreateSet _,
                    Action.RecordRestore _,
                    Action.PrepareRestore _,
                    Action.StartRestore _,
                    Action.FinishRestore _,
                    Action.MarkClaim _,
                    Action.RecordClaimClass _,
                    Action.RecordClaimCluster _,
                    Action.AddLearner _,
                    Action.Promote _,
                    Action.Remove _,
                    Action.TransferLeader _,
                    Action.DeleteClaim _,
                    Action.GrowClaim _,
                    Action.SetClaimOwner _,
                    Action.ClearRecovery _,
                    Action.ClearVolumeDeletion _,
                    Action.RecordRecovery _,
                    Action.AdvanceRecovery _,
                    Action.ReadVolume _,
                    Action.RunRecovery _,
                    Action.DeleteRecoveryJobs _ -> IntStream.empty();
        };
    }

    /** The pods that stop for the hibernation and start again afterwards. */
    private static IntStream hibernatingPods(ClusterState now, int replicas) {
        return now.intent().hibernate()
                ? now.pods().stream()
                        .mapToInt(PodView::ordinal)
                        .filter(ordinal -> ordinal >= replicas)
                        .filter(ordinal -> !now.hasMembership()
                                || now.membership().at(ordinal).isPresent())
                : IntStream.empty();
    }

    private static IntStream newPods(ClusterState now, int from, int to) {
        return IntStream.range(from, to).filter(ordinal -> now.pod(ordinal).isEmpty());
    }
}
