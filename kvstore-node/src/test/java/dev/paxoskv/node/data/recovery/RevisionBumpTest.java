package dev.paxoskv.node.data.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevisionBumpTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final long WRITES_A_MINUTE = 60 * 150_000;

    private static long restored(long revision, Instant time) {
        return revision + RevisionBump.byClock(InstantSource.fixed(time)).addedTo(revision);
    }

    @Test
    void eachRestoreBeginsAboveAllThatEarlierOnesHaveWritten() {
        long first = restored(3, NOW);
        assertThat(first).isEqualTo(6_307_200_000_000L);
        long seen = first + WRITES_A_MINUTE;
        Instant time = NOW;
        for (long point : List.of(2L, first + 5, first + 4, 2L)) {
            time = time.plusSeconds(60);
            long next = restored(point, time);
            assertThat(next).isGreaterThan(seen);
            seen = next + WRITES_A_MINUTE;
        }
    }

    @Test
    void choosesNoRevisionIfTheClockIsBehind() {
        long present = restored(7, NOW);
        assertThat(restored(present, NOW.plusMillis(1))).isGreaterThan(present);
        assertThatThrownBy(() -> restored(present, NOW)).hasMessageContaining("--bump-revision");
        assertThatThrownBy(() -> restored(7, Instant.EPOCH)).hasMessageContaining("Correct the clock");
    }
}
