package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the planner keeps the data of members that are out. */
class ExclusionsTest {
    private final SimWorld world = new SimWorld(1);
    private final SimOperator operator = new SimOperator(world, new Planner());

    @BeforeEach
    void start() {
        operator.reconcileUntil(() -> world.voters() == 3 && operator.decide(0).action() instanceof Action.Idle);
    }

    /** All claims record the cause. */
    private ClusterObservation marked(@Nullable Exclusion cause, UnaryOperator<PodView> pods, boolean quorum) {
        ClusterObservation seen = operator.decide(0).seen();
        List<ClaimView> claims = seen.claims().stream()
                .map(claim -> new ClaimView(
                        claim.ordinal(),
                        claim.uid(),
                        claim.version(),
                        claim.size(),
                        claim.storageClass(),
                        claim.deleting(),
                        claim.owned(),
                        claim.nodeGone(),
                        claim.volumeRetained(),
                        claim.memberId(),
                        claim.clusterId(),
                        claim.podUid(),
                        claim.restoration(),
                        claim.origin(),
                        cause))
                .toList();
        return new ClusterObservation(
                seen.intent(),
                seen.forming(),
                null,
                seen.memory(),
                seen.set(),
                claims,
                seen.pods().stream().map(pods).toList(),
                quorum ? seen.membership() : null,
                List.of());
    }

    /** All members are out, in outdated pods. */
    private ClusterObservation allOut(Exclusion cause) {
        return marked(
                cause,
                pod -> {
                    NodeReport old = Objects.requireNonNull(pod.report());
                    NodeReport out =
                            new NodeReport(old.memberId(), old.clusterId(), false, 1, old.knownOrdinals(), cause);
                    return new PodView(
                            pod.ordinal(), pod.uid(), false, true, false, true, false, false, pod.tls(), null, out);
                },
                false);
    }

    private Action decide(Exclusion cause) {
        return new Planner().decide(allOut(cause));
    }

    @Test
    void stopsNoProcessWithTheLastCopy() {
        assertThat(decide(Exclusion.ROLLED_BACK)).isInstanceOf(Action.RestartPod.class);
        assertThat(decide(Exclusion.FILES_MISSING)).isInstanceOf(Action.Wait.class);
    }

    @Test
    void neitherHibernatesNorRecoversOverTheLastCopy() {
        world.hibernate = true;
        assertThat(decide(Exclusion.ROLLED_BACK)).isInstanceOf(Action.SetReplicas.class);
        assertThat(decide(Exclusion.FILES_MISSING)).isInstanceOf(Action.Wait.class);
        assertThat(Exclusions.guard(new ClusterState(allOut(Exclusion.FILES_MISSING)), new Action.RecordRecovery("a")))
                .isInstanceOf(Action.Wait.class);
    }

    @Test
    void scaleDownKeepsTheVolumeDespiteThePolicy() {
        world.deleteClaims = false;
        world.replicas = 1;
        operator.reconcileUntil(() -> world.kube.pods.size() == 1);
        world.deleteClaims = true;
        assertThat(Scaling.excessClaims(new ClusterState(marked(null, pod -> pod, true))))
                .isPresent();
        assertThat(Scaling.excessClaims(new ClusterState(marked(Exclusion.DIVERGED, pod -> pod, true))))
                .isEmpty();
    }

    /** The jobs find intact volumes, of which the last has the most data. Returns the survivor, or -1. */
    private int recover(Exclusion cause, int survivor) {
        ClusterState now = new ClusterState(allOut(cause));
        List<String> ids = now.reports().map(NodeReport::memberId).toList();
        List<VolumeJob> readings = IntStream.range(0, 3)
                .mapToObj(n -> new VolumeJob(
                        n,
                        false,
                        VolumeJob.State.DONE,
                        "",
                        new VolumeContent("a", ids.get(n), 1, Set.copyOf(ids), false, false, n)))
                .toList();
        Action action =
                new VolumeComparison(now, "a", readings).decide(new Intent.Recovery(survivor, "a", 1, false, false));
        return action instanceof Action.AdvanceRecovery next ? next.survivor() : -1;
    }

    @Test
    void recoveryCountsOnlyVolumesThatMayServe() {
        assertThat(recover(Exclusion.ROLLED_BACK, -1)).isEqualTo(2);
        assertThat(recover(Exclusion.SECOND_CLUSTER, -1)).isEqualTo(2);
        assertThat(recover(Exclusion.FILES_MISSING, -1))
                .as("the files are back")
                .isEqualTo(-1);
    }

    @Test
    void userChoosesAmongDifferentHistories() {
        assertThat(recover(Exclusion.DIVERGED, -1)).isEqualTo(-1);
        assertThat(recover(Exclusion.DIVERGED, 0)).isZero();
        assertThat(recover(Exclusion.ROLLED_BACK, 0)).isEqualTo(-1);
    }
}
