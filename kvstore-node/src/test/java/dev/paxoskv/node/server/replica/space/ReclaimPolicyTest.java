package dev.paxoskv.node.server.replica.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a member without space, or with few writes, makes checkpoints while they free space. */
class ReclaimPolicyTest {
    private static final int FAR_TOO_MANY = 1_000;

    private SpaceStatus space = SpaceStatus.UNLIMITED;
    private long now;
    private long journaled;
    private boolean fragmented;
    private final ReclaimPolicy reclaim = new ReclaimPolicy(() -> space, () -> fragmented, () -> now);

    private void use(State state, long bytes) {
        space = new SpaceStatus(state, 0, bytes, 100, 10, List.of());
    }

    private boolean isDueASecondLater() {
        now += Duration.ofSeconds(1).toNanos();
        return reclaim.isCheckpointDue(journaled);
    }

    private int checkpointsUntilNoneIsDue() {
        int checkpoints = 0;
        while (checkpoints < FAR_TOO_MANY && isDueASecondLater()) {
            checkpoints++;
        }
        return checkpoints;
    }

    @Test
    void noCheckpointIsDueWithFreeSpace() {
        use(State.OK, 50);
        assertThat(isDueASecondLater()).isFalse();
    }

    @Test
    void defragmentsOncePerSecondWhileFewBytesAreWritten() {
        use(State.OK, 50);
        fragmented = true;
        journaled += 1 << 20;
        assertThat(isDueASecondLater()).isFalse();
        journaled += 1 << 10;
        assertThat(isDueASecondLater()).isTrue();
        assertThat(reclaim.isCheckpointDue(journaled)).isFalse();
        assertThat(isDueASecondLater()).isTrue();
    }

    /** Copies use more space for several checkpoints before they free any. */
    @Test
    void continuesWithoutSpaceUntilADefragmentationEnds() {
        use(State.NO_SPACE, 150);
        fragmented = true;
        assertThat(checkpointsUntilNoneIsDue()).isEqualTo(FAR_TOO_MANY);
        fragmented = false;
        assertThat(isDueASecondLater()).isFalse();
    }

    @Test
    void stopsIfNoSpaceIsFreedAndResumesAfterWrite() {
        use(State.NO_SPACE, 150);
        assertThat(checkpointsUntilNoneIsDue()).isBetween(5, 50);
        journaled++;
        assertThat(checkpointsUntilNoneIsDue()).isBetween(5, 50);
    }

    /** An open snapshot or a long read can delay compaction until long after the last write. */
    @Test
    void resumesAfterCompaction() {
        use(State.NO_SPACE, 150);
        assertThat(checkpointsUntilNoneIsDue()).isBetween(5, 50);
        reclaim.compacted();
        assertThat(checkpointsUntilNoneIsDue()).isBetween(5, 50);
    }

    @Test
    void continuesWhileCheckpointsFreeSpace() {
        for (int used = FAR_TOO_MANY; used > 0; used--) {
            use(State.STALLED, used);
            assertThat(isDueASecondLater()).isTrue();
        }
    }

    /** Members that were down must be able to catch up with the log: a full volume has no space for a snapshot. */
    @Test
    void needsOnlyWhatIsALargePartOfTheVolume() {
        use(State.OK, 50);
        assertThat(reclaim.needs(90)).isFalse();
        use(State.NO_SPACE, 150);
        assertThat(reclaim.needs(90)).isTrue();
        assertThat(reclaim.needs(5)).isFalse();
    }

    @Test
    void limitsCheckpointsToOnePerSecond() {
        use(State.NO_SPACE, 150);
        assertThat(isDueASecondLater()).isTrue();
        assertThat(reclaim.isCheckpointDue(journaled + 1)).isFalse();
    }
}
