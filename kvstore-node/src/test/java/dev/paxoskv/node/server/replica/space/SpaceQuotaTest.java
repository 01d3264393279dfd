package dev.paxoskv.node.server.replica.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.space.SpaceStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rules for members without space, on a simulated volume of 1,000 bytes with a reserve of 200. */
class SpaceQuotaTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId SECOND = new MemberId(2);
    private static final MemberId THIRD = new MemberId(3);
    private static final List<MemberId> ALL = List.of(SELF, SECOND, THIRD);
    private static final long CAPACITY = 1_000;
    private static final long RESERVE = 200;

    /** After this time, the other members know that a member is full. */
    private static final long REPORTED = Duration.ofSeconds(3).toNanos();

    private final Volume volume = new Volume();
    private long now;
    private SpaceQuota guard = guard(Long.MAX_VALUE);

    private SpaceQuota guard(long quota) {
        return new SpaceQuota(volume, () -> volume.stored, new SpaceLimits(quota, RESERVE), () -> now);
    }

    @BeforeEach
    void reportSpaceOfOtherMembers() {
        guard.heard(SECOND, room(100));
        guard.heard(THIRD, room(100));
    }

    private static MemberSpace room(long used) {
        return new MemberSpace(false, used);
    }

    private static MemberSpace full(long used) {
        return new MemberSpace(true, used);
    }

    private void use(long bytes) {
        volume.stored = bytes;
        guard.measure(SELF, ALL, ALL);
    }

    private State state() {
        return guard.status().state();
    }

    @Test
    void keepsReserveFree() {
        use(800);
        assertThat(state()).isEqualTo(State.OK);
        assertThat(guard.status().quotaBytes()).isEqualTo(800);
        use(801);
        assertThat(state()).isEqualTo(State.NO_SPACE);
        assertThat(guard.own().isFull()).isTrue();
        assertThat(guard.status().fullMembers()).containsExactly(SELF);
    }

    @Test
    void appliesQuota() {
        guard = guard(300);
        use(300);
        assertThat(state()).isEqualTo(State.OK);
        use(301);
        assertThat(state()).isEqualTo(State.NO_SPACE);
    }

    @Test
    void countsSpaceOfOtherPrograms() {
        volume.others = 500;
        use(375); // of the other 500 bytes, a quarter is the reserve
        assertThat(state()).isEqualTo(State.OK);
        use(376);
        assertThat(state()).isEqualTo(State.NO_SPACE);
    }

    @Test
    void countsExpendableFilesAsFreeAndTellsThemWhatTheDataLeaves() {
        List<Long> left = new ArrayList<>();
        guard.shareWith(new Expendable() {
            @Override
            public long bytes() {
                return volume.others;
            }

            @Override
            public void yieldTo(long freeBytes) {
                left.add(freeBytes);
            }
        });
        volume.others = 150;

        use(100);
        use(800);
        assertThat(state()).isEqualTo(State.OK);
        use(801);
        assertThat(state()).isEqualTo(State.NO_SPACE);
        assertThat(left).containsExactly(700L, 0L, -1L);
    }

    @Test
    void countsReusableSpaceInFilesAsFree() {
        volume.reusable = 300;
        use(1_000);
        assertThat(state()).isEqualTo(State.OK);
        assertThat(guard.status().usedBytes()).isEqualTo(700);
    }

    @Test
    void hasSpaceAgainOnlyWithMargin() {
        use(850);
        use(790);
        assertThat(state()).isEqualTo(State.NO_SPACE);
        use(750);
        assertThat(state()).isEqualTo(State.OK);
    }

    @Test
    void oneFullMemberOfThreeDoesNotStopWrites() {
        use(900);
        assertThat(guard.rejectsData()).isFalse();
        assertThat(guard.othersWithRoom(SELF, ALL)).containsExactly(SECOND, THIRD);
    }

    @Test
    void rejectsDataWithoutQuorumWithSpace() {
        guard.heard(SECOND, full(800));
        use(900);
        assertThat(guard.rejectsData()).isTrue();
        assertThat(guard.status().fullMembers()).containsExactlyInAnyOrder(SELF, SECOND);

        guard.heard(SECOND, room(100));
        use(900);
        assertThat(guard.rejectsData()).isFalse();
    }

    @Test
    void unreachableMemberCountsAsFull() {
        use(900);
        now += Duration.ofSeconds(5).toNanos();
        guard.heard(SECOND, room(100));
        use(900);
        assertThat(guard.rejectsData()).isTrue();
    }

    @Test
    void acceptsDataIfNoMemberIsFull() {
        now += Duration.ofSeconds(5).toNanos();
        use(100);
        assertThat(guard.rejectsData()).isFalse();
    }

    /** Else a member that gets full quickly would use up its reserve, and the cluster could not delete keys any more. */
    @Test
    void takesNoDataUntilOtherMembersKnowThatItIsFull() {
        guard.heard(SECOND, full(900));
        guard.heard(THIRD, full(900));
        use(901);
        assertThat(guard.isStalled()).isTrue();
        now += REPORTED;
        use(950);
        assertThat(guard.isStalled()).isFalse();
        assertThat(guard.rejectsData()).isTrue();
    }

    /** If it stored the log of the other members, it would use up its reserve and could never catch up. */
    @Test
    void staysStalledWithoutAQuorumIfTheDataNeverFits() {
        guard.heard(SECOND, room(5_000));
        guard.heard(THIRD, room(5_000));
        use(950);
        now += Duration.ofSeconds(5).toNanos();
        guard.heard(SECOND, room(5_000));
        use(950);
        assertThat(guard.isStalled()).isTrue();
    }

    @Test
    void stallsBeforeReserveIsUsedUp() {
        guard.heard(SECOND, room(900));
        guard.heard(THIRD, room(900));
        use(899);
        assertThat(guard.isStalled()).isFalse();
        use(901);
        assertThat(guard.isStalled()).isTrue();
        assertThat(state()).isEqualTo(State.STALLED);
    }

    @Test
    void resumesWhenDataOfOtherMembersFits() {
        guard.heard(SECOND, room(900));
        guard.heard(THIRD, room(900));
        use(950);
        assertThat(guard.isStalled()).isTrue();
        now += REPORTED;
        guard.heard(SECOND, room(400));
        guard.heard(THIRD, room(900));
        use(950);
        assertThat(guard.isStalled()).isFalse();
        assertThat(state()).isEqualTo(State.NO_SPACE);
    }

    /** A quorum for deletes needs this member, so it may use all remaining space. */
    @Test
    void doesNotStallIfQuorumNeedsIt() {
        guard.heard(SECOND, full(900));
        guard.heard(THIRD, room(900));
        use(850);
        now += REPORTED;
        use(950);
        assertThat(guard.isStalled()).isFalse();
        assertThat(guard.rejectsData()).isTrue();
    }

    /** The other member only keeps more of its log and more unused pages. Deletions need both members. */
    @Test
    void oneOfTwoMembersWithAllDataDoesNotStall() {
        List<MemberId> both = List.of(SELF, SECOND);
        guard.heard(SECOND, room(1_100));
        volume.stored = 850;
        guard.measure(SELF, both, both);
        now += REPORTED;
        volume.stored = 950;
        guard.measure(SELF, both, both);
        assertThat(guard.isStalled()).isFalse();
        assertThat(guard.rejectsData()).isTrue();
    }

    @Test
    void writeThatWaitsForSpaceStallsMember() {
        use(100);
        volume.waiting = true;
        assertThat(guard.isStalled()).isTrue();
        use(100);
        assertThat(state()).isEqualTo(State.STALLED);
        volume.waiting = false;
        assertThat(guard.isStalled()).isFalse();
        use(100);
        assertThat(state()).isEqualTo(State.OK);
    }

    @Test
    void allocatesReserveOnlyWithFreeSpace() {
        use(900);
        guard.keepReserve();
        assertThat(volume.requestedReserve).isZero();
        use(100);
        guard.keepReserve();
        assertThat(volume.requestedReserve).isEqualTo(RESERVE / 4);
    }

    /** Else a full cluster could not delete its keys at once. */
    @Test
    void reservesSpaceToDeleteAllKeys() {
        volume.deletionBytes = 150;
        use(650);
        assertThat(state()).isEqualTo(State.OK);
        assertThat(guard.status().reserveBytes()).isEqualTo(RESERVE + 150);
        use(651);
        assertThat(state()).isEqualTo(State.NO_SPACE);
    }

    @Test
    void reservesQuarterOfSmallVolume() {
        guard = new SpaceQuota(volume, () -> volume.stored, new SpaceLimits(Long.MAX_VALUE, 10_000), () -> now);
        use(750);
        assertThat(state()).isEqualTo(State.OK);
        assertThat(guard.status().reserveBytes()).isEqualTo(250);
    }

    @Test
    void indexAndLeasesShareTheLimitForMemory() {
        guard = new SpaceQuota(volume, () -> volume.stored, new SpaceLimits(Long.MAX_VALUE, RESERVE, 6_400), () -> now);
        assertThat(stateWithMemory(6_400, 0)).isEqualTo(State.OK);
        assertThat(stateWithMemory(6_401, 0)).isEqualTo(State.NO_SPACE);
        assertThat(stateWithMemory(0, 0)).isEqualTo(State.OK);
        assertThat(stateWithMemory(3_000, 3_401)).isEqualTo(State.NO_SPACE);
        assertThat(guard.memory()).isEqualTo(new DataMemory(3_000, 3_401, 6_400));
        assertThat(stateWithMemory(3_000, 3_301)).isEqualTo(State.NO_SPACE);
        assertThat(stateWithMemory(3_000, 3_300)).isEqualTo(State.OK);
    }

    private State stateWithMemory(long indexBytes, long leaseBytes) {
        volume.indexBytes = indexBytes;
        guard.measureMemory(leaseBytes);
        use(100);
        return state();
    }

    @Test
    void fullClusterOfOneRejectsData() {
        volume.stored = 900;
        guard.measure(SELF, List.of(SELF), List.of(SELF));
        assertThat(guard.rejectsData()).isTrue();
        assertThat(guard.isStalled()).isFalse();
    }

    @Test
    void anInstallationMayUseAGapInsideTheFiles() {
        use(900);
        assertThat(guard.hasRoomToInstall()).isTrue();
        use(950);
        volume.reusable = 50;
        assertThat(guard.hasRoomToInstall()).isFalse();
        volume.hasGap = true;
        assertThat(guard.hasRoomToInstall()).isTrue();
        volume.reusable = 49;
        assertThat(guard.hasRoomToInstall()).isFalse();
    }

    /** A volume whose usage the test sets. */
    private static final class Volume implements StorageSpace {
        private long stored;
        private long others;
        private long reusable;
        private boolean hasGap;
        private boolean waiting;
        private long indexBytes;
        private long deletionBytes;
        private long requestedReserve;

        @Override
        public void reclaim(boolean urgent) {}

        @Override
        public Usage usage() {
            return new Usage(CAPACITY - stored - others, reusable, 0);
        }

        @Override
        public boolean hasRoomInsideFiles() {
            return hasGap;
        }

        @Override
        public long indexBytes() {
            return indexBytes;
        }

        @Override
        public long deletionBytes() {
            return deletionBytes;
        }

        @Override
        public boolean isWaiting() {
            return waiting;
        }

        @Override
        public void keepReserve(long bytes) {
            requestedReserve = bytes;
        }

        @Override
        public void stopWaiting() {}
    }
}
