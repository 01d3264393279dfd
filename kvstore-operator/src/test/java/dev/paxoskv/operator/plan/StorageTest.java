package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests wrong sizes, and changes of claims while the cluster does not work. */
class StorageTest {

    private final SimWorld world = new SimWorld(1);
    private final SimOperator operator = new SimOperator(world, new Planner());

    private Action settle() {
        for (int tick = 0; tick < 200; tick++) {
            world.tick();
            operator.reconcile(0, false);
        }
        return operator.decide(0).action();
    }

    private Action resize(long size) {
        world.storage = size;
        return settle();
    }

    @Test
    void growsFullVolumesWithoutQuorum() {
        resize(10);
        world.kube.claims.values().forEach(claim -> claim.needed = 20);
        assertThat(settle()).hasFieldOrPropertyWithValue("why", Action.Why.NO_QUORUM);
        assertThat(resize(20)).isEqualTo(new Action.Idle());
    }

    @Test
    void takesBackFailedGrowthAlsoForMembersAddedMeanwhile() {
        resize(10);
        assertThat(resize(SimKube.TOO_LARGE)).hasFieldOrPropertyWithValue("why", Action.Why.STORAGE_REJECTED);
        world.replicas = 5;
        settle();
        assertThat(resize(10)).isEqualTo(new Action.Idle());
        assertThat(world.kube.claims.values()).map(claim -> claim.requested).containsExactly(11L, 11L, 11L, 10L, 10L);
    }

    @Test
    void takesBackSizeOfClusterThatNeverStarted() {
        assertThat(resize(SimKube.TOO_LARGE)).hasFieldOrPropertyWithValue("why", Action.Why.BOOTSTRAPPING);
        assertThat(resize(10)).isEqualTo(new Action.Idle());
    }

    @Test
    void keepsRequestOfUser() {
        resize(10);
        SimKube.Claim claim = Objects.requireNonNull(world.kube.claims.get(0));
        claim.requested = 30;
        assertThat(settle()).isEqualTo(new Action.Idle());
        assertThat(claim.requested).isEqualTo(30);
    }

    @Test
    void retainsClaimsOfStoppedCluster() {
        world.deleteClaims = true;
        settle();
        world.hibernate = true;
        world.deleteClaims = false;
        settle();
        assertThat(world.kube.claims.values()).hasSize(3).noneMatch(claim -> claim.owned);
    }

    @Test
    void formsNoClusterOnClaimsThatCameBackWithoutData() {
        settle();
        world.memory = Memory.NONE;
        world.forming = null;
        world.kube.pods.clear();
        world.kube.claims.replaceAll((ordinal, old) -> {
            SimKube.Claim empty = new SimKube.Claim(ordinal, world.kube.newUid(), world.kube.newDisk(), 1);
            empty.clusterId = old.clusterId;
            return empty;
        });
        assertThat(settle()).hasFieldOrPropertyWithValue("trouble", Action.Trouble.DISK_LOST);
    }

    @Test
    void rejectedClaimDoesNotKeepOthersSmall() {
        resize(10);
        world.setbacks = new Setbacks(Map.of(0, "its class cannot grow"), false);
        assertThat(resize(20)).isEqualTo(new Action.Wait(Action.Why.STORAGE_REJECTED, "its class cannot grow"));
        assertThat(world.kube.claims.values()).map(claim -> claim.requested).containsExactly(10L, 20L, 20L);
    }
}
