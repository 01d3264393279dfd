package dev.paxoskv.node.platform.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    private static final Instant TIME = Instant.parse("2026-03-01T09:42:07.350Z");

    @ParameterizedTest
    @CsvSource({
        "UTC, 5, 2026-03-01T09:42:07.350Z (5s ago)",
        "Europe/Berlin, 11520, 2026-03-01T10:42:07.350+01:00 (3h12m ago)",
        "America/St_Johns, -61, 2026-03-01T06:12:07.350-03:30 (1m1s from now)"
    })
    void whatIsShownCanBeTypedBack(ZoneId zone, long age, String shown) {
        Clock clock = Clock.fixed(TIME.plusSeconds(age), zone);

        assertThat(Times.withAge(TIME.toEpochMilli(), clock)).isEqualTo(shown);
        assertThat(PointInTime.parse(shown)).isEqualTo(new PointInTime.Time(TIME));
        assertThat(PointInTime.parse(shown.substring(11, 23), clock)).isEqualTo(new PointInTime.Time(TIME));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01 10:42:07,350", "2026-03-01 10:42:07.350 +0100", "09:42:07.350 UTC"})
    void readsTheTimesOfLogs(String text) {
        assertThat(PointInTime.parse(text, Clock.fixed(TIME, ZoneId.of("Europe/Berlin"))))
                .isEqualTo(new PointInTime.Time(TIME));
    }

    @Test
    void readsAnAge() {
        Duration age = Duration.ofHours(505);
        assertThat(Times.span(age)).isEqualTo("21d1h");
        assertThat(PointInTime.parse("21d1h ago")).isEqualTo(new PointInTime.Ago(age));
    }
}
