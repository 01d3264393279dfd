package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests changes of the storage class. Each reconciliation has a new operator, as after a crash. */
class StorageMigrationTest {

    private static final Action IDLE = new Action.Idle();
    private static final String OLD = SimKube.DEFAULT_CLASS;

    private final SimWorld world = new SimWorld(1);
    private long fewestVoters;

    private SimOperator operator() {
        return new SimOperator(world, new Planner());
    }

    private Action settle() {
        fewestVoters = Long.MAX_VALUE;
        for (int tick = 0; tick < 400; tick++) {
            world.tick();
            operator().reconcile(0, false);
            fewestVoters = Math.min(
                    fewestVoters, world.current() == null ? 0 : cluster().liveVoters());
        }
        return operator().decide(0).action();
    }

    private Action change(String storageClass) {
        world.storageClass = storageClass;
        return settle();
    }

    private SimPaxos cluster() {
        return Objects.requireNonNull(world.current());
    }

    private SimKube.Pod pod(int ordinal) {
        return Objects.requireNonNull(world.kube.pods.get(ordinal));
    }

    private List<String> classes() {
        return world.kube.claims.values().stream()
                .map(claim -> claim.storageClass.actual())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 9})
    void replacesEachMemberOnceAndOneAtATime(int replicas) {
        world.replicas = replicas;
        world.deleteClaims = replicas == 5;
        settle();
        String leader = cluster().leader;
        assertThat(change("fast")).isEqualTo(IDLE);
        assertThat(classes()).containsOnly("fast");
        assertThat(fewestVoters).isEqualTo(replicas - 1);
        assertThat(cluster().removed).hasSize(replicas).endsWith(leader);
        assertThat(world.kube.claims.values()).allMatch(claim -> claim.owned == world.deleteClaims);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, ClaimClass.DEFAULT})
    void missingClassCostsOneMemberUntilItIsTakenBack(String previous) {
        world.replicas = 5;
        change(previous);
        assertThat(change(SimKube.MISSING_CLASS))
                .hasFieldOrPropertyWithValue("trouble", Action.Trouble.STORAGE_CLASS)
                .asString()
                .contains("\"missing\"", "demo-4");
        assertThat(change(previous)).isEqualTo(IDLE);
        assertThat(classes()).containsOnly(OLD);
        assertThat(cluster().removed).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletesNoVolumeThatThePolicyRetains(boolean changesPolicy) {
        world.volumesRetained = false;
        settle();
        assertThat(change("fast")).hasFieldOrPropertyWithValue("trouble", Action.Trouble.VOLUMES_NOT_RETAINED);
        assertThat(fewestVoters).isEqualTo(3);
        assertThat(classes()).containsOnly(OLD);
        world.deleteClaims = changesPolicy;
        world.volumesRetained = !changesPolicy;
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(classes()).containsOnly("fast");
    }

    @Test
    void userReplacesMemberWhoseVolumeIsNotRetained() {
        world.volumesRetained = false;
        settle();
        change("fast");
        world.replace = pod(2).claim.disk.memberId;
        settle();
        assertThat(classes()).containsExactly(OLD, OLD, "fast");
    }

    @Test
    void waitsForSlowVolume() {
        settle();
        world.storageClass = SimKube.MISSING_CLASS;
        operator().reconcileUntil(() -> classes().contains(SimKube.MISSING_CLASS) && pod(2).age > 15);
        assertThat(operator().decide(0).action()).isInstanceOf(Action.Wait.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void takesBackClassWhoseVolumeDoesNotWork(boolean joined) {
        settle();
        world.storageClass = "fast";
        operator()
                .reconcileUntil(
                        () -> classes().contains("fast") && cluster().at(2).isPresent() == joined);
        pod(2).claim.needed = SimKube.TOO_LARGE;
        assertThat(settle()).hasFieldOrPropertyWithValue("trouble", Action.Trouble.STORAGE_CLASS);
        assertThat(change(OLD)).isEqualTo(IDLE);
        assertThat(classes()).containsOnly(OLD);
    }

    @Test
    void changingBackReplacesOnlyMembersThatMoved() {
        settle();
        world.storageClass = "fast";
        operator().reconcileUntil(() -> classes().contains("fast") && world.voters() == 3);
        assertThat(change(OLD)).isEqualTo(IDLE);
        assertThat(classes()).containsOnly(OLD);
        assertThat(cluster().removed).hasSize(2);
    }

    @Test
    void correctsClassOfClusterThatNeverStarted() {
        assertThat(change(SimKube.MISSING_CLASS)).isNotEqualTo(IDLE);
        assertThat(change("fast")).isEqualTo(IDLE);
    }

    @Test
    void namingTheDefaultClassReplacesNothing() {
        settle();
        assertThat(change(OLD)).isEqualTo(IDLE);
        assertThat(cluster().removed).isEmpty();
    }

    @Test
    void omittedClassAppliesOnlyToNewMembers() {
        change("fast");
        world.replicas = 5;
        assertThat(change(ClaimClass.DEFAULT)).isEqualTo(IDLE);
        assertThat(classes()).containsExactly("fast", "fast", "fast", OLD, OLD);
    }

    @Test
    void keepsOtherClaimsOfAnOlderOperatorUntilTheClassChanges() {
        change(OLD);
        world.kube.claims.values().forEach(claim -> claim.storageClass = new ClaimClass("other", null));
        world.history.clear();
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(world.history).isEmpty();
        world.storage++;
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(classes()).containsOnly("other");
        assertThat(change("fast")).isEqualTo(IDLE);
        assertThat(classes()).containsOnly("fast");
    }

    @Test
    void growsByLeavingClassThatCannotGrow() {
        settle();
        world.storage = 20;
        world.setbacks = new Setbacks(Map.of(0, "no", 1, "no", 2, "no"), false);
        world.storageClass = "fast";
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(world.kube.claims.values()).allMatch(claim -> claim.capacity == 20);
    }

    @Test
    void waitsForMemberThatFailsMeanwhile() {
        world.replicas = 5;
        settle();
        world.storageClass = "fast";
        operator().reconcileUntil(() -> classes().contains("fast") && world.voters() == 5);
        pod(4).ticksUnreachable = 450;
        assertThat(settle()).isNotEqualTo(IDLE);
        assertThat(cluster().removed).hasSize(1);
        assertThat(settle()).isEqualTo(IDLE);
    }

    @Test
    void onlyMemberMovesWhenItHasTwoPeers() {
        world.replicas = 1;
        settle();
        assertThat(change("fast")).isInstanceOf(Action.Stop.class).asString().contains("three members");
        assertThat(fewestVoters).isOne();
        world.replicas = 3;
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(classes()).containsOnly("fast");
        assertThat(cluster().removed).hasSize(1);
    }

    @Test
    void movesLastMemberBeforeScalingDown() {
        settle();
        world.replicas = 1;
        assertThat(change("fast")).isEqualTo(IDLE);
        assertThat(classes()).containsExactly("fast", OLD, OLD);
    }

    @Test
    void leavesEachStepToTheUserIfUpdatesAreManual() {
        settle();
        world.rolls = false;
        String next = pod(2).claim.disk.memberId;
        assertThat(change("fast")).asString().contains("replace its member " + next);
        world.replace = next;
        settle();
        assertThat(classes()).containsExactly(OLD, OLD, "fast");
    }

    @Test
    void ignoresClassOfRejectedSpec() {
        settle();
        world.frozen = true;
        world.history.clear();
        change("fast");
        assertThat(world.history).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacesFailedMemberUnlessItIsOut(boolean out) {
        settle();
        pod(1).ticksUnreachable = 1000;
        pod(1).claim.exclusion = out ? Exclusion.DIVERGED : null;
        change("fast");
        assertThat(cluster().removed).hasSize(out ? 0 : 3);
    }

    @Test
    void stopsNoMemberWhileAnotherIsMissingFromTheService() {
        settle();
        world.storageClass = "fast";
        operator().reconcileUntil(() -> operator().decide(0).action() instanceof Action.StopMember);
        pod(1).probeFails = true;
        assertThat(operator().decide(0).action()).isInstanceOf(Action.Wait.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacesTooSmallVolumeOfLearnerOnlyIfItCannotGrow(boolean grows) {
        settle();
        world.storageClass = "fast";
        operator()
                .reconcileUntil(
                        () -> classes().contains("fast") && cluster().at(2).isPresent());
        pod(2).claim.needed = 20;
        world.storage = 20;
        world.setbacks = grows ? Setbacks.NONE : new Setbacks(Map.of(2, "no"), false);
        assertThat(settle()).isEqualTo(IDLE);
        assertThat(cluster().removed).hasSize(grows ? 3 : 4);
    }

    @Test
    void restoreSaysThatItCannotUseTheCorrectedClass() {
        world.restores = true;
        world.storageClass = SimKube.MISSING_CLASS;
        operator().reconcileUntil(() -> !classes().isEmpty());
        Objects.requireNonNull(world.kube.claims.get(0)).request(SimKube.MISSING_CLASS);
        assertThat(settle()).isInstanceOf(Action.Wait.class);
        assertThat(change("fast")).isInstanceOf(Action.Stop.class).asString().contains("create it again");
    }
}
