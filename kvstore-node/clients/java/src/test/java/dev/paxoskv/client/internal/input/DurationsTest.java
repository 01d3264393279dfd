package dev.paxoskv.client.internal.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        10s,        PT10S
        1m30s,      PT1M30S
        ' 1h 5M ',  PT1H5M
        500ms,      PT0.5S
        250us,      PT0.00025S
        1.5h,       PT1H30M
        7d,         PT168H
        5 minutes,  PT5M
        pt10s,      PT10S
        P1DT2H,     PT26H
        0,          PT0S
        0s,         PT0S
        """)
    void reads(String text, Duration expected) {
        assertThat(Durations.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5                      | has no unit; write 5ms, 5s, 5m or 5h
        1m30                   | is not a duration
        ''                     | is not a duration
        1,5s                   | is not a duration
        P1M                    | is not a duration
        10x                    | has the unknown unit "x"
        -1s                    | must not be negative
        PT-1S                  | must not be negative
        0.1ns                  | is shorter than 1ns
        106752d                | is too long
        P106752D               | is too long
        99999999999999999999ms | is too long
        """)
    void rejects(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parse(text))
                .withMessageStartingWith('"' + text + "\" " + reason);
    }

    @Test
    void theCallerChoosesTheUnitOfAPlainNumber() {
        assertThat(Durations.parse("1.5", ChronoUnit.SECONDS)).hasMillis(1500);
        assertThat(Durations.parse("2ms", ChronoUnit.SECONDS)).hasMillis(2);
        assertThat(Durations.parseWhole("9000000000", ChronoUnit.SECONDS)).isEqualTo(9_000_000_000L);
        assertThat(Durations.parseWhole("1m", ChronoUnit.SECONDS)).isEqualTo(60);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Durations.parseWhole("1500ms", ChronoUnit.SECONDS))
                .withMessage("\"1500ms\" is not a whole number of seconds");
    }
}
