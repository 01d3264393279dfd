package dev.paxoskv.node.executable;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GarbageLimitTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"10, 0, 34", "400, 0, 500", "10, 200, 200"})
    void garbageGrowsWithTheLiveObjects(long live, long uncollected, long most) {
        GarbageLimit limit = new GarbageLimit(24 * MIB, uncollected * MIB);
        limit.collected(live * MIB, false);

        assertThat(limit.isExceeded(most * MIB)).isFalse();
        assertThat(limit.isExceeded(most * MIB + 1)).isTrue();
    }

    @Test
    void releasesMemoryOnceAfterALoadAndThenOnlyForNewGarbage() {
        GarbageLimit limit = new GarbageLimit(24 * MIB, 0);
        assertThat(limit.isExceeded(10 * MIB)).isFalse();
        assertThat(limit.canRelease(10 * MIB)).isFalse();
        assertThat(limit.canRelease(20 * MIB)).as("still allocating").isFalse();
        assertThat(limit.canRelease(20 * MIB)).isTrue();

        limit.collected(5 * MIB, true);
        for (long used = 5; used <= 9; used++) {
            assertThat(limit.canRelease(used * MIB)).isFalse();
        }
        assertThat(limit.canRelease(10 * MIB)).isTrue();
    }
}
