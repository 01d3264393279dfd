package dev.paxoskv.node.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressRuleTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S, PT5M, PT1M",
        "PT0S, PT0S, PT10M",
        "PT0S, PT24H, PT10M",
        "PT5S, PT5M, PT5S",
        "PT0.01S, PT0S, PT0.1S"
    })
    void theIntervalFollowsTheRetentionUnlessItIsSet(Duration configured, Duration retention, Duration expected) {
        assertThat(ProgressRule.of(configured, retention, 0)).isEqualTo(new ProgressRule(expected, Long.MAX_VALUE));
    }
}
