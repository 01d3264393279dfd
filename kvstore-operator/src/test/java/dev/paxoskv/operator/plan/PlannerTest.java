package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.plan.Memory.RecoveryMemory;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests single decisions, in states that the simulation does not create. */
class PlannerTest {

    private final SimWorld world = new SimWorld(1);
    private final Planner planner = new Planner();

    /** A cluster with three members that matches its spec. */
    private ClusterObservation threeMembers() {
        SimOperator operator = new SimOperator(world, planner);
        operator.reconcileUntil(() -> world.voters() == 3 && operator.decide(0).action() instanceof Action.Idle);
        return operator.decide(0).seen();
    }

    private static ClusterObservation with(
            ClusterObservation seen, Memory memory, UnaryOperator<PodView> pods, @Nullable Membership membership) {
        return new ClusterObservation(
                seen.intent(),
                seen.forming(),
                seen.restoreJob(),
                memory,
                seen.set(),
                seen.claims(),
                seen.pods().stream().map(pods).toList(),
                membership,
                seen.foreignClaims());
    }

    private static PodView outdated(PodView pod, boolean ready, @Nullable NodeReport report) {
        return new PodView(pod.ordinal(), pod.uid(), ready, false, false, true, false, false, pod.tls(), null, report);
    }

    private static NodeReport disconnected(PodView pod) {
        NodeReport report = Objects.requireNonNull(pod.report());
        return new NodeReport(
                report.memberId(), report.clusterId(), false, report.appliedSlot(), report.knownOrdinals(), null);
    }

    /** The member does not work because of its template. So no other member can restart before it. */
    @Test
    void rolloutStartsWithMemberThatDoesNotWork() {
        ClusterObservation seen = threeMembers();
        Membership membership = Objects.requireNonNull(seen.membership());
        assertThat(membership.leader().orElseThrow().ordinal()).isZero();
        Action action = planner.decide(with(
                seen,
                seen.memory(),
                pod -> pod.ordinal() == 1 ? outdated(pod, false, disconnected(pod)) : outdated(pod, true, pod.report()),
                membership));
        assertThat(action)
                .isInstanceOfSatisfying(
                        Action.RestartPod.class,
                        restart -> assertThat(restart.ordinal()).isOne());
    }

    /** During a leader election, no pod is ready. If the operator reaches no member, this looks like an outage. */
    @Test
    void restartsNoPodDuringElection() {
        ClusterObservation seen = threeMembers();
        Action action = planner.decide(with(seen, seen.memory(), pod -> outdated(pod, false, null), null));
        assertThat(action).isInstanceOf(Action.Wait.class);
    }

    /** The pod of a job would keep the volume of a member in use. */
    @Test
    void canceledRecoveryEndsAfterItsJobs() {
        ClusterObservation seen = threeMembers();
        VolumeJob running = new VolumeJob(0, false, VolumeJob.State.RUNNING, "", null);
        assertThat(canceled(seen, List.of(running))).isEqualTo(new Action.DeleteRecoveryJobs("cluster-b"));
        assertThat(canceled(seen, List.of()))
                .isInstanceOfSatisfying(
                        Action.AdvanceRecovery.class,
                        next -> assertThat(next.stage()).isEqualTo(Memory.Stage.DONE));
    }

    private Action canceled(ClusterObservation seen, List<VolumeJob> jobs) {
        RecoveryMemory recovery = new RecoveryMemory(-1, "cluster-a", "cluster-b", Memory.Stage.COMPARING, jobs);
        return planner.decide(with(seen, new Memory("cluster-a", 1, 2, recovery), pod -> pod, null));
    }
}
