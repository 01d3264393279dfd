package dev.paxoskv.node.aging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants leaks in the figures of a node, which gets a third of the calls. */
class SteadyGrowthTest {
    @ParameterizedTest
    @CsvSource({"500, [B, 1500", "500, Call, 700", "500000, Call, 16"})
    void findsALeakAmongCachesThatFillAndShrink(long calls, String type, long bytesPerCall) {
        long leaked = calls / 3 * bytesPerCall;
        long full = 3 << 20;

        SteadyGrowth growth = new SteadyGrowth(
                Map.of("Shrinks", full),
                Map.of(type, leaked, "FillsEarly", full, "Sample", 20_000L),
                Map.of(type, 2 * leaked, "FillsEarly", full, "FillsLate", full, "Sample", 40_000L));

        assertThat(growth.leaks(calls)).containsExactly(type);
    }
}
