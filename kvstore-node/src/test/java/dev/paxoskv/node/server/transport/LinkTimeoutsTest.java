package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LinkTimeoutsTest {

    private final LinkTimeouts timeouts = new LinkTimeouts(TransportOptions.defaults());

    @Test
    void neitherDistanceNorOnePauseExtendsThem() {
        assertAfter(20, 100, 3);
        assertAfter(1, 1_000, 3);
    }

    @Test
    void theyGrowWithSlowResponsesUpToALimitAndReturn() {
        assertAfter(10, 1_000, 9);
        assertAfter(10, 10_000, 15);
        assertAfter(12, 1, 3);
    }

    private void assertAfter(int probes, int millis, int seconds) {
        for (int i = 0; i < probes; i++) {
            timeouts.measured(Duration.ofMillis(millis).toNanos());
        }
        assertThat(timeouts.probe()).hasSeconds(seconds);
        assertThat(timeouts.handshake()).hasSeconds(seconds);
    }
}
