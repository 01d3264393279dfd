package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.input.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the operator can read what the schemas admit. */
class FormatsTest {

    @ParameterizedTest
    @CsvSource({"s, SECONDS", "m, MINUTES", "h, HOURS", "d, DAYS"})
    void readsDurationsUpToTheLimitOfTheSchema(String suffix, ChronoUnit unit) {
        for (int amount : new int[] {1, 10, 365, 9_999, 99_999}) {
            assertThat(amount + suffix).matches(Formats.DURATION);
            assertThat(Durations.parse(amount + suffix)).isEqualTo(Duration.of(amount, unit));
        }
        assertThat("100000" + suffix).doesNotMatch(Formats.DURATION);
    }
}
