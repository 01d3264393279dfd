package dev.paxoskv.node.data.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CheckpointPolicyTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final CheckpointPolicy policy = new CheckpointPolicy(256_000, 50 * SECOND, 7);

    @Test
    void isDueAfterByteLimit() {
        assertThat(policy.due(255_999, 8)).isFalse();
        assertThat(policy.due(256_000, 8)).isTrue();
        policy.done(256_000, 8);
        assertThat(policy.due(511_999, 9)).isFalse();
        assertThat(policy.due(512_000, 9)).isTrue();
    }

    @Test
    void isDueAfterIntervalIfBytesWereWritten() {
        assertThat(policy.due(0, 100 * SECOND)).isFalse();
        assertThat(policy.due(1, 50 * SECOND + 6)).isFalse();
        assertThat(policy.due(1, 50 * SECOND + 7)).isTrue();
        policy.done(1, 50 * SECOND + 7);
        assertThat(policy.due(1, 1_000 * SECOND)).isFalse();
    }

    @Test
    void isDueAfterIntervalIfCompactionHasWorked() {
        policy.compacted();
        assertThat(policy.due(0, 49 * SECOND)).isFalse();
        assertThat(policy.due(0, 51 * SECOND)).isTrue();
        policy.done(0, 51 * SECOND);
        assertThat(policy.due(0, 1_000 * SECOND)).isFalse();
    }

    @Test
    void isDueEarlierAfterLoad() {
        policy.applied(16_000);
        assertThat(policy.due(16_000, 2 * SECOND)).isFalse();
        policy.applied(1_000);
        assertThat(policy.due(15_999, 3 * SECOND)).isFalse();
        assertThat(policy.due(16_000, 3 * SECOND - 1)).isFalse();
        assertThat(policy.due(16_000, 3 * SECOND)).isTrue();
    }

    @Test
    void isIdleASecondAfterALoad() {
        policy.applied(1_001);
        assertThat(policy.due(1_001, 2 * SECOND)).isFalse();
        assertThat(policy.isIdle(3 * SECOND - 1)).isFalse();
        assertThat(policy.isIdle(3 * SECOND)).isTrue();
    }
}
