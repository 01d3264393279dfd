package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CompactionPolicyTest {

    private static final long UNDATED = Long.MAX_VALUE;
    private static final long RETENTION = 1_000;

    @Test
    void compactsRevisionsAfterRetentionTime() {
        CompactionPolicy policy = new CompactionPolicy(RETENTION, 0, 0, 0);
        assertThat(policy.isOn()).isTrue();
        for (long now = 0; now < RETENTION; now += 100) {
            assertThat(policy.due(now, 10 + now, 0, UNDATED)).as("at %d", now).isEmpty();
        }
        assertThat(policy.due(RETENTION, 2_000, 0, UNDATED)).hasValue(10);
        // the next compaction is due after a fifth of the retention time
        assertThat(policy.due(RETENTION + 100, 2_000, 10, UNDATED)).isEmpty();
        assertThat(policy.due(RETENTION + 200, 2_000, 10, UNDATED)).hasValue(210);
    }

    @Test
    void resumedPolicyCompactsAtOnceButObeysItsOwnRetention() {
        CompactionPolicy before = new CompactionPolicy(RETENTION, 0, 0, 0);
        assertThat(before.due(0, 10, 0, UNDATED)).isEmpty();
        assertThat(before.due(RETENTION, 20, 0, UNDATED)).hasValue(10);

        CompactionPolicy same = new CompactionPolicy(RETENTION, 0, 0, 77);
        same.resume(before.ages(RETENTION), 77);
        assertThat(same.due(77, 20, 0, UNDATED)).hasValue(10);

        CompactionPolicy longer = new CompactionPolicy(2 * RETENTION, 0, 0, 0);
        longer.resume(before.ages(RETENTION), 0);
        assertThat(longer.due(RETENTION - 1, 20, 0, UNDATED)).isEmpty();
        assertThat(longer.due(RETENTION, 20, 0, UNDATED)).hasValue(10);
    }

    @Test
    void doesNotCompactAgainWithoutWrites() {
        CompactionPolicy policy = new CompactionPolicy(RETENTION, 0, 0, 0);
        OptionalLong first = OptionalLong.empty();
        for (long now = 0; now <= 3 * RETENTION; now += 100) {
            OptionalLong due = policy.due(now, 7, first.orElse(0), UNDATED);
            if (due.isPresent()) {
                assertThat(first).as("compacted twice at the same revision").isEmpty();
                first = due;
            }
        }
        assertThat(first).hasValue(7);
    }

    @Test
    void compactsTooManyRevisionsRegardlessOfAge() {
        CompactionPolicy policy = new CompactionPolicy(0, 100, 0, 0);
        assertThat(policy.due(1, 124, 0, UNDATED)).isEmpty();
        assertThat(policy.due(2, 125, 0, UNDATED)).hasValue(25);
        assertThat(policy.due(3, 149, 25, UNDATED)).isEmpty();
        assertThat(policy.due(4, 150, 25, UNDATED)).hasValue(50);
    }

    @Test
    void neverCompactsIfOff() {
        CompactionPolicy policy = new CompactionPolicy(0, 0, 0, 0);
        assertThat(policy.isOn()).isFalse();
        assertThat(policy.due(Long.MAX_VALUE, Long.MAX_VALUE, 0, UNDATED)).isEmpty();
    }

    @Test
    void anIntervalSetsThePaceOfCompactionsByNumber() {
        CompactionPolicy policy = new CompactionPolicy(0, 100, 300, 0);
        assertThat(policy.due(299, 1500, 0, UNDATED)).isEmpty();
        assertThat(policy.due(300, 1500, 0, UNDATED)).hasValue(1400);
        assertThat(policy.due(600, 1500, 1400, UNDATED)).isEmpty();
        assertThat(policy.due(899, 3000, 1400, UNDATED)).isEmpty();
        assertThat(policy.due(900, 3000, 1400, UNDATED)).hasValue(2900);
    }
}
