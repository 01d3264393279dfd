package dev.paxoskv.node.server.replica.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.MemberId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataQuotaTest {
    private static final MemberId SELF = new MemberId(1);

    private long used = 101;
    private long now;
    private final DataQuota quota = new DataQuota(100, () -> used, () -> now);

    private SpaceStatus after(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
        quota.review();
        return quota.addTo(new SpaceStatus(SpaceStatus.State.OK, 0, 1_000, 9_000, 0, List.of()), SELF);
    }

    @Test
    void disarmingAdmitsNothing() {
        assertThat(quota.admit()).isFalse();
        assertThat(quota.disarm()).isTrue();
        assertThat(after(0).fullMembers()).isEmpty();
        assertThat(quota.admit()).isFalse();
        assertThat(after(0).fullMembers()).containsExactly(SELF);
    }

    @Test
    void theAlarmEndsAMinuteAfterItsCause() {
        assertThat(quota.admit()).isFalse();
        assertThat(after(600).state()).isEqualTo(SpaceStatus.State.NO_SPACE);
        used = 70;
        assertThat(after(59).fullMembers()).containsExactly(SELF);
        assertThat(after(1).fullMembers()).isEmpty();
        assertThat(after(0).quotaBytes()).isEqualTo(1_030);
    }
}
