package dev.paxoskv.node.platform.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointInTimeTest {

    /** It is already the next day in this zone. */
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-01T23:30:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            42                         | 42
            -5m                        | -300s
            -1h30m                     | -5400s
            -1.5s                      | -1500ms
            2026-03-01T10:42:00Z       | 2026-03-01T10:42:00Z
            2026-03-01t10:42:00.25z    | 2026-03-01T10:42:00.250Z
            2026-03-01 10:42:00-05:00  | 2026-03-01T15:42:00Z
            2026-03-01 10:42:00+00     | 2026-03-01T10:42:00Z
            2026-03-01 10:42:00.5-05   | 2026-03-01T15:42:00.500Z
            2026-03-01 10:42:00 GMT    | 2026-03-01T10:42:00Z
            2026-03-01 10:42:00 +0000 UTC              | 2026-03-01T10:42:00Z
            2026-03-01 10:42:00 -0300 -03              | 2026-03-01T13:42:00Z
            2026-03-01 10:42:00.25 +0530 IST m=+0.0012 | 2026-03-01T05:12:00.250Z
            2026-03-01 10:42           | 2026-03-01T09:42:00Z
            0:12                       | 2026-03-01T23:12:00Z
            00:12:07                   | 2026-03-01T23:12:07Z
            10:42Z                     | 2026-03-01T10:42:00Z
            """)
    void readsWhatPeopleWriteAndItsOwnText(String text, String sent) {
        PointInTime point = PointInTime.parse(text, CLOCK);

        assertThat(point.text()).isEqualTo(sent);
        assertThat(PointInTime.parse(sent)).isEqualTo(point);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                   | is not a point in time
            yesterday            | is not a point in time
            2026-03-01 10:42 CST | is not a point in time
            5m                   | a distance such as -5m
            -5                   | has no unit; write -5s, -5m or -5h
            5 ago                | has no unit; write -5s, -5m or -5h
            -soon                | use a form such as -10s
            -1m30                | use a form such as -10s
            -5x                  | has the unknown unit
            0                    | the first one is 1
            99999999999999999999 | too large
            25:00                | not a valid date or time
            2026-02-30 10:00     | not a valid date or time
            2026-03-29 02:30     | does not exist in the time zone Europe/Berlin
            2026-10-25 02:30     | write 2026-10-25T02:30+02:00 or 2026-10-25T02:30+01:00
            """)
    void rejectsTheRest(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PointInTime.parse(text, CLOCK))
                .withMessageContaining(message);
    }

    @Test
    void aServerKnowsNoLocalTime() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PointInTime.parse("10:42"))
                .withMessageContaining("needs a date and a time zone");
    }
}
