package dev.paxoskv.node.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members of different versions compare their hashes. The expected ones were computed by release 2a2e3c3f. */
class StateHashTest {
    @ParameterizedTest
    @CsvSource({
        "0, 1728126538226692784",
        "7, -5525319927845781371",
        "8, -838932747216917617",
        "9, 3568557080972784322",
        "100003, 4556474107457660944"
    })
    void bytesHaveTheHashOfTheRelease(int length, long expected) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);

        assertThat(new StateHash(1).add(bytes).value()).isEqualTo(expected);
    }
}
