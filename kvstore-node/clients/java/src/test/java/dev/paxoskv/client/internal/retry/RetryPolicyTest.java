package dev.paxoskv.client.internal.retry;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    private final RuntimeException busy = new IllegalStateException("busy");

    private int calls;

    private static List<Long> seconds(RetryPolicy policy, int count) {
        return Stream.generate(policy::nextPause)
                .limit(count)
                .map(Duration::toSeconds)
                .toList();
    }

    /** Calls an operation that throws these failures, and then succeeds. */
    private String call(RetryPolicy policy, RuntimeException... failures) {
        calls = 0;
        return policy.call(
                () -> {
                    if (calls++ < failures.length) {
                        throw failures[calls - 1];
                    }
                    return "done";
                },
                IllegalStateException.class,
                busy::equals);
    }

    @Test
    void pausesDoubleUpToTheLongestAndBeginAgainAfterAReset() {
        RetryPolicy policy = RetryPolicy.exponential(ofSeconds(1), ofSeconds(5));
        assertThat(seconds(policy, 5)).containsExactly(1L, 2L, 4L, 5L, 5L);
        policy.reset();
        assertThat(policy.attempt()).isEqualTo(1);
        assertThat(seconds(policy, 2)).containsExactly(1L, 2L);
    }

    @Test
    void onlyTheFirstPauseCanExceedTheLongest() {
        assertThat(seconds(RetryPolicy.exponential(ofSeconds(30), ofSeconds(2)), 3))
                .containsExactly(30L, 2L, 2L);
    }

    @Test
    void jitterShortensAPauseByUpToAHalf() {
        RetryPolicy policy = RetryPolicy.exponential(Duration.ofNanos(100), Duration.ofNanos(1000))
                .withJitter();
        List<Long> first = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            first.add(policy.nextPause().toNanos());
            for (long ceiling : List.of(200L, 400L, 800L, 1000L, 1000L)) {
                assertThat(policy.nextPause().toNanos()).isBetween(ceiling / 2, ceiling);
            }
            policy.reset();
        }
        assertThat(first).allMatch(nanos -> nanos >= 50 && nanos <= 100).anyMatch(nanos -> nanos < 100);
    }

    @Test
    void anImmediateRetryPrecedesThePauses() {
        assertThat(seconds(RetryPolicy.exponential(ofSeconds(1), ofSeconds(8)).withImmediateFirstRetry(), 5))
                .containsExactly(0L, 1L, 2L, 4L, 8L);
    }

    @Test
    void makesTheLastAttemptAndNoMore() {
        assertThat(call(RetryPolicy.fixed(Duration.ZERO).withMaxAttempts(3), busy, busy))
                .isEqualTo("done");
        assertThatThrownBy(() -> call(RetryPolicy.fixed(Duration.ZERO).withMaxAttempts(3), busy, busy, busy))
                .isSameAs(busy);
        assertThat(calls).isEqualTo(3);
    }

    @Test
    void retriesOnlyWithinTheTimeLimit() {
        assertThat(call(RetryPolicy.fixed(Duration.ZERO).withTimeLimit(ofDays(1)), busy))
                .isEqualTo("done");
        assertThatThrownBy(() -> call(RetryPolicy.fixed(Duration.ZERO).withTimeLimit(Duration.ZERO), busy))
                .isSameAs(busy);
    }

    @Test
    void noPauseLastsBeyondTheTimeLimit() {
        assertThat(RetryPolicy.fixed(ofDays(2)).withTimeLimit(ofDays(1)).nextPause())
                .isPositive()
                .isLessThanOrEqualTo(ofDays(1));
        assertThat(RetryPolicy.fixed(ofDays(2)).withTimeLimit(Duration.ZERO).nextPause())
                .isZero();
    }

    @Test
    void doesNotRetryOtherFailures() {
        for (RuntimeException other : List.of(new IllegalStateException("final"), new IllegalArgumentException())) {
            assertThatThrownBy(() -> call(RetryPolicy.fixed(Duration.ZERO), other))
                    .isSameAs(other);
        }
    }

    @Test
    void anInterruptEndsTheRetriesAndRemains() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> call(RetryPolicy.fixed(ofDays(1)), busy)).isSameAs(busy);
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
        } finally {
            Thread.interrupted();
        }
    }
}
