package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogTailTest {
    private static final long RUN = LogTail.RUN;

    /** No member gets a snapshot. */
    private static final LogTail.Wanted NO_SNAPSHOT = LogTail.Wanted.NOTHING;

    @Test
    void keepsConfiguredNumberOfSlots() {
        LogTail tail = filled(new ReplicaOptions.Tail(10 * RUN, Long.MAX_VALUE), 20 * RUN, 1);
        long spare = tail.spare(20 * RUN, NO_SNAPSHOT);
        assertThat(20 * RUN - 1 - spare).isBetween(10 * RUN, 11 * RUN);
    }

    @Test
    void keepsConfiguredNumberOfBytes() {
        LogTail tail = filled(new ReplicaOptions.Tail(Long.MAX_VALUE, 1000 * RUN), 20 * RUN, 200);
        long spare = tail.spare(20 * RUN, NO_SNAPSHOT);
        assertThat((20 * RUN - 1 - spare) * 200).isBetween(1000 * RUN, 1200 * RUN);
    }

    @Test
    void keepsLessWithoutSpace() {
        LogTail tail = filled(new ReplicaOptions.Tail(Long.MAX_VALUE, 8000 * RUN), 100 * RUN, 200);
        tail.scarce(true);
        long spare = tail.spare(100 * RUN, NO_SNAPSHOT);
        assertThat((100 * RUN - 1 - spare) * 200).isBetween(1000 * RUN, 1200 * RUN);
    }

    /** Else a small full volume would keep the entries of deleted values. */
    @Test
    void truncatesLargeEntriesWithoutSpace() {
        LogTail tail = filled(new ReplicaOptions.Tail(Long.MAX_VALUE, 8000 * RUN), RUN, 10_000);
        for (long slot = RUN; slot < 2 * RUN; slot++) {
            tail.add(slot, 100);
        }
        assertThat(tail.spare(2 * RUN, NO_SNAPSHOT)).isZero();
        tail.scarce(true);
        assertThat(tail.spare(2 * RUN, NO_SNAPSHOT)).isEqualTo(RUN - 1);
    }

    @Test
    void keepsSlotsAboveCheckpoint() {
        LogTail tail = filled(new ReplicaOptions.Tail(0, 0), 20 * RUN, 1);
        assertThat(tail.spare(5 * RUN, NO_SNAPSHOT)).isEqualTo(5 * RUN - 1);
        assertThat(tail.spare(RUN - 2, NO_SNAPSHOT)).isZero();
    }

    @Test
    void doesNotTruncateSlotsTwice() {
        LogTail tail = filled(new ReplicaOptions.Tail(10 * RUN, 1000), 20 * RUN, 1);
        long spare = tail.spare(20 * RUN, NO_SNAPSHOT);
        tail.cut(spare);
        assertThat(tail.spare(20 * RUN, NO_SNAPSHOT)).isZero();
        tail.add(30 * RUN, 1);
        assertThat(tail.spare(30 * RUN, NO_SNAPSHOT)).isEqualTo(20 * RUN - 1);
    }

    @Test
    void keepsMoreSlotsDuringSnapshotTransferUpToLimit() {
        LogTail tail = filled(new ReplicaOptions.Tail(RUN, Long.MAX_VALUE), 20 * RUN, 1);
        assertThat(tail.spare(20 * RUN, new LogTail.Wanted(17 * RUN - 1, 0))).isEqualTo(17 * RUN - 1);
        long spare = tail.spare(20 * RUN, new LogTail.Wanted(0, 0));
        assertThat(20 * RUN - 1 - spare).isBetween(4 * RUN, 5 * RUN);
    }

    @Test
    void keepsSlotsLoggedDuringLargeSnapshotTransfer() {
        LogTail tail = filled(new ReplicaOptions.Tail(RUN, 200 * RUN), 100 * RUN, 200);
        LogTail.Wanted wanted = new LogTail.Wanted(10 * RUN - 1, 60 * RUN * 200);
        long spare = tail.spare(100 * RUN, wanted);
        assertThat(100 * RUN - 1 - spare).isBetween(60 * RUN, 61 * RUN);
        tail.scarce(true);
        assertThat(tail.spare(100 * RUN, wanted)).as("without space").isGreaterThan(90 * RUN);
    }

    private static LogTail filled(ReplicaOptions.Tail keep, long slots, long bytes) {
        LogTail tail = new LogTail(keep);
        for (long slot = 0; slot < slots; slot++) {
            tail.add(slot, bytes);
        }
        return tail;
    }
}
