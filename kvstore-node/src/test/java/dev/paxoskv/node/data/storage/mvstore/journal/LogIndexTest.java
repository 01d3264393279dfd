package dev.paxoskv.node.data.storage.mvstore.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogIndexTest {
    private static final long FAR = 1_000_000_000_000L;

    private final LogIndex index = new LogIndex();

    private void fill(long from, long to) {
        for (long slot = from; slot <= to; slot++) {
            index.put(slot, 10 * slot);
        }
    }

    @Test
    void findsEntriesOnBothSidesOfAGap() {
        assertThat(index.next(1)).isEqualTo(LogIndex.END);
        assertThat(index.last()).isZero();
        fill(1, 3_000);
        fill(FAR, FAR + 5);

        assertThat(index.get(3_000)).isEqualTo(30_000);
        assertThat(index.get(3_001)).isEqualTo(LogIndex.NONE);
        assertThat(index.next(1)).isEqualTo(1);
        assertThat(index.next(3_000)).isEqualTo(3_000);
        assertThat(index.next(3_001)).isEqualTo(FAR);
        assertThat(index.next(FAR + 6)).isEqualTo(LogIndex.END);
        assertThat(index.last()).isEqualTo(FAR + 5);
    }

    @Test
    void removesEntriesUpToASlot() {
        fill(1, 3_000);
        for (long upTo : new long[] {1, 1_022, 1_023, 1_024, 2_500}) {
            index.removeUpTo(upTo);
            assertThat(index.get(upTo)).isEqualTo(LogIndex.NONE);
            assertThat(index.next(1)).isEqualTo(upTo + 1);
            assertThat(index.lowestPosition(1)).isEqualTo(10 * (upTo + 1));
        }
        index.removeUpTo(3_000);
        assertThat(index.last()).isZero();
        assertThat(index.lowestPosition(1)).isEqualTo(LogIndex.END);
    }

    @Test
    void theLowestPositionMayBelongToALaterSlot() {
        fill(1, 3_000);
        assertThat(index.put(100, 99_999)).isEqualTo(1_000);
        index.put(2_000, LogIndex.IN_MAP);

        assertThat(index.lowestPosition(100)).isEqualTo(1_010);
        assertThat(index.lowestPosition(2_000)).isEqualTo(20_010);
    }

    @Test
    void removesEntriesBeforeAPosition() {
        fill(1, 3_000);
        index.put(5, 25_000);
        index.put(6, LogIndex.IN_MAP);
        index.removeBefore(20_000);

        assertThat(index.next(1)).isEqualTo(5);
        assertThat(index.next(6)).isEqualTo(6);
        assertThat(index.next(7)).isEqualTo(2_000);
    }
}
