package dev.paxoskv.node.server.service.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowRequestsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<String> lines = new ArrayList<>();
    private long now;
    private final SlowRequests slow = new SlowRequests(() -> now, lines::add);

    @Test
    void logsTheDurationOfEachPhase() {
        slow.ended("etcd put", "ok", 2 * SECOND, "queued 1500 ms, commit 400 ms");
        assertThat(lines)
                .containsExactly("slow request: etcd put took 2000 ms, outcome ok (queued 1500 ms, commit 400 ms)");
    }

    @Test
    void logsAFewLinesPerPeriodAndCountsTheRest() {
        for (int i = 0; i < 100; i++) {
            slow.ended("rest get", "ok", SECOND, "");
        }
        assertThat(lines).hasSize(5);
        now += 10 * SECOND;
        slow.ended("rest get", "unknown", SECOND, "");
        assertThat(lines)
                .hasSize(6)
                .last()
                .isEqualTo("slow request: rest get took 1000 ms, outcome unknown;"
                        + " 95 more slow requests since the last such message");
    }
}
