package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which volume a recovery uses. */
class VolumeComparisonTest {

    private static final VolumeJob BEHIND = new VolumeJob(
            4,
            false,
            VolumeJob.State.DONE,
            "",
            new VolumeContent("a", "m4", 1, Set.of("m0", "m1", "m2", "m3", "m4"), false, false, 10));

    private static final VolumeJob UNREADABLE =
            new VolumeJob(3, false, VolumeJob.State.FAILED, "cannot attach the volume", null);

    private static Action decide(VolumeJob... readings) {
        Intent intent = new SimWorld(1).intent();
        ClusterObservation seen =
                new ClusterObservation(intent, null, null, Memory.NONE, null, List.of(), List.of(), null, List.of());
        return new VolumeComparison(new ClusterState(seen), "a", List.of(readings))
                .decide(new Intent.Recovery(-1, "a", 1, false, true));
    }

    private static VolumeJob ofThree(int ordinal, boolean rolledBack) {
        return new VolumeJob(
                ordinal,
                false,
                VolumeJob.State.DONE,
                "",
                new VolumeContent("a", "m" + ordinal, 1, Set.of("m0", "m1", "m2"), false, rolledBack, 10L + ordinal));
    }

    @Test
    void recoversFromTheNewestVolumeOnlyIfAMajorityWasRolledBack() {
        assertThat(decide(ofThree(0, true), ofThree(1, true), ofThree(2, false)))
                .isInstanceOfSatisfying(
                        Action.AdvanceRecovery.class,
                        next -> assertThat(next.survivor()).isEqualTo(2));
        assertThat(decide(ofThree(0, true), ofThree(1, false), ofThree(2, false)))
                .isInstanceOf(Action.ClearRecovery.class);
    }

    /** The unreadable volume may have the newest writes, even if the majority is lost in any case. */
    @Test
    void waitsForUnreadableVolume() {
        assertThat(decide(BEHIND, UNREADABLE))
                .isInstanceOfSatisfying(
                        Action.Stop.class,
                        stop -> assertThat(stop.trouble()).isEqualTo(Action.Trouble.VOLUMES_UNREADABLE));
        assertThat(decide(BEHIND))
                .isInstanceOfSatisfying(
                        Action.AdvanceRecovery.class,
                        next -> assertThat(next.survivor()).isEqualTo(4));
    }
}
