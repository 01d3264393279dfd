package dev.paxoskv.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentNodesTest {
    private int minute;

    @Test
    void warnsEveryFiveMinutesWithoutAnAnswer() {
        List<Integer> warnings = new ArrayList<>();
        SilentNodes nodes = new SilentNodes(() -> Instant.ofEpochSecond(60L * minute), _ -> warnings.add(minute));
        for (minute = 0; minute < 17; minute++) {
            if (minute == 4) {
                nodes.answered("a");
            } else {
                nodes.failed("a", "refused");
            }
        }
        minute = 60;
        nodes.failed("a", "refused");

        assertThat(warnings).containsExactly(10, 15);
    }
}
