package dev.paxoskv.node.platform.input;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Shows times to people. {@link PointInTime} reads each of these forms, and its time of day alone means the same. */
public final class Times {
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);
    private static final DateTimeFormatter MILLIS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private Times() {}

    /** Returns a time in the zone of this machine, such as {@code 2026-03-01T10:42:07.350+01:00}. */
    public static String local(long millis) {
        return local(millis, ZoneId.systemDefault());
    }

    private static String local(long millis, ZoneId zone) {
        return (millis % 1000 == 0 ? SECONDS : MILLIS)
                .format(Instant.ofEpochMilli(millis).atZone(zone));
    }

    /** Returns a local time and its distance from now, such as {@code 2026-03-01T10:42:07+01:00 (3h12m ago)}. */
    public static String withAge(long millis) {
        return withAge(millis, Clock.system(ZoneId.systemDefault()));
    }

    /** The same with the zone and the time of a clock. */
    public static String withAge(long millis, Clock clock) {
        Duration age = Duration.ofMillis(clock.millis() - millis);
        return local(millis, clock.getZone()) + " (" + span(age.abs())
                + (age.toMillis() <= -1000 ? " from now)" : " ago)");
    }

    /** Returns the two largest units of a duration that is not negative, such as {@code 3h12m}. */
    public static String span(Duration length) {
        if (length.toDays() > 0) {
            return length.toDays() + "d" + length.toHoursPart() + "h";
        }
        if (length.toHours() > 0) {
            return length.toHours() + "h" + length.toMinutesPart() + "m";
        }
        return (length.toMinutes() > 0 ? length.toMinutes() + "m" : "") + length.toSecondsPart() + "s";
    }
}
