package dev.paxoskv.node.platform.executable;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GarbageLimitTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"10, 0, 34", "400, 0, 500", "10, 200, 200"})
    void garbageGrowsWithTheLiveObjects(long live, long uncollected, long most) {
        GarbageLimit limit = new GarbageLimit(1024 * MIB, 24 * MIB, uncollected * MIB);
        limit.collected(live * MIB, 0, false);

        assertThat(limit.isExceeded(most * MIB, 0)).isFalse();
        assertThat(limit.isExceeded(most * MIB + 1, 0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"128, 82", "8192, 290"})
    void allowsMoreGarbageSoonAfterALongPause(long heap, long most) {
        GarbageLimit limit = new GarbageLimit(heap * MIB, 24 * MIB, 0);
        limit.collected(50 * MIB, 30, false);

        assertThat(limit.isExceeded(most * MIB, 900)).isFalse();
        assertThat(limit.isExceeded(most * MIB + 1, 900)).isTrue();
        assertThat(limit.isExceeded(75 * MIB, 60_000)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"128, 50, 74", "1024, 10, 34", "1024, 100, 200", "1024, 300, 420"})
    void keepsPausesRareUnderALightLoadIfTheHeapHasRoom(long heap, long live, long most) {
        GarbageLimit limit = new GarbageLimit(heap * MIB, 24 * MIB, 0);
        limit.collected(live * MIB, 30, false);

        assertThat(limit.isExceeded(most * MIB, 59_000)).isFalse();
        assertThat(limit.isExceeded(most * MIB + 1, 1_000)).isTrue();
    }

    @Test
    void releasesMemoryOnceAfterALoadAndThenOnlyForNewGarbage() {
        GarbageLimit limit = new GarbageLimit(1024 * MIB, 24 * MIB, 0);
        assertThat(limit.isExceeded(10 * MIB, 0)).isFalse();
        assertThat(limit.canRelease(10 * MIB)).isFalse();
        assertThat(limit.canRelease(20 * MIB)).as("still allocating").isFalse();
        assertThat(limit.canRelease(20 * MIB)).isTrue();

        limit.collected(5 * MIB, 0, true);
        for (long used = 5; used <= 9; used++) {
            assertThat(limit.canRelease(used * MIB)).isFalse();
        }
        assertThat(limit.canRelease(10 * MIB)).isTrue();
    }
}
