package dev.paxoskv.node.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpenLimitTest {
    private static final long MILLI = 1_000_000;

    private final OpenLimit limit = new OpenLimit(0);
    private long now;

    @ParameterizedTest
    @CsvSource({"1000, 1, true", "1000, 0, false", "63, 1, false", "1000, 3000, false"})
    void beginsOnlyIfManyRequestsAreWastedOneAfterAnother(int requests, int millisApart, boolean begins) {
        waste(requests, millisApart);
        assertThat(limit.applies(now)).isEqualTo(begins);
    }

    @Test
    void aClientWithFewOpenRequestsMayCancelAll() {
        for (int i = 0; i < 100; i++) {
            waste(OpenLimit.MANY - 1, 1);
            assertThat(limit.isIdle(now)).isTrue();
        }
    }

    @Test
    void aBurstThatIsHalfAnsweredHasNoLimit() {
        open(10_000);
        for (int i = 0; i < 5000; i++) {
            now += MILLI;
            limit.answered(0, now);
            limit.wasted(now);
            assertThat(limit.applies(now)).isFalse();
        }
    }

    @Test
    void letsAFewRequestsPassAndEndsWithoutRejections() {
        waste(1000, 1);
        open(OpenLimit.LEAST - 1);
        assertThat(limit.isReached(now)).isFalse();
        open(1);
        assertThat(limit.isReached(now)).isTrue();
        assertThat(limit.isReached(now + 2000 * MILLI)).isFalse();
    }

    /** The worst server: it works in order of arrival, and an expired request costs as much as any other. */
    @ParameterizedTest
    @ValueSource(ints = {50, 200, 2000})
    void mostWorkIsUsefulAtTenTimesTheCapacity(int deadlineMillis) {
        Queue<Long> queue = new ArrayDeque<>();
        int useful = 0;
        for (; now < 200_000 * MILLI; now += MILLI) {
            for (int i = 0; i < 10; i++) {
                if (limit.isReached(now)) {
                    limit.rejected(now);
                } else {
                    limit.opened();
                    queue.add(now);
                }
            }
            long opened = queue.remove();
            if (now - opened > deadlineMillis * MILLI) {
                limit.wasted(now);
            } else {
                limit.answered(opened, now);
                useful++;
            }
        }
        assertThat(useful).isGreaterThan(120_000);
    }

    private void open(int requests) {
        for (int i = 0; i < requests; i++) {
            limit.opened();
        }
    }

    private void waste(int requests, int millisApart) {
        open(requests);
        for (int i = 0; i < requests; i++) {
            now += millisApart * MILLI;
            limit.wasted(now);
        }
    }
}
