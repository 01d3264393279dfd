package dev.paxoskv.node.platform.input;

import dev.paxoskv.client.internal.input.Durations;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A point in the history of the store, as people write it: a revision, a time or a distance from now.
 *
 * <p>The parsers throw an {@link IllegalArgumentException} whose message names the value and the fix. The caller adds the
 * name of the option or parameter.
 */
public sealed interface PointInTime {

    /** Returns a form that means the same in every time zone, and that both parsers read. */
    String text();

    /** Names the state that this point has selected. The age shows a wrong day or time zone. */
    default String describe(long revision) {
        String name = "revision " + revision;
        return switch (this) {
            case Revision _ -> name;
            case Time(Instant time) -> name + ", the state at " + Times.withAge(time.toEpochMilli());
            case Ago(Duration distance) ->
                name + ", the state at about "
                        + Times.withAge(Instant.now().minus(distance).getEpochSecond() * 1000);
        };
    }

    /** The state after a revision, which is at least 1. */
    record Revision(long revision) implements PointInTime {
        @Override
        public String text() {
            return Long.toString(revision);
        }
    }

    /** The state with the writes before a time. */
    record Time(Instant time) implements PointInTime {
        @Override
        public String text() {
            return time.toString();
        }
    }

    /** The state with the writes before now minus a distance, which is not negative. */
    record Ago(Duration distance) implements PointInTime {
        @Override
        public String text() {
            return distance.toMillisPart() == 0 ? "-" + distance.toSeconds() + "s" : "-" + distance.toMillis() + "ms";
        }
    }

    /** Reads a revision, an RFC 3339 time or a distance such as {@code -5m}. */
    static PointInTime parse(String text) {
        return Parser.read(text, null);
    }

    /**
     * Also reads local times: {@code 10:42} and {@code 10:42:07} of today, and {@code 2026-03-01 10:42}.
     *
     * @param clock has the user's time zone and the current day
     */
    static PointInTime parse(String text, Clock clock) {
        return Parser.read(text, clock);
    }

    /** The same in the time zone of this machine. Rejects a local time that {@code date} would show differently. */
    static PointInTime parseLocal(String text) {
        ZoneId zone = ZoneId.systemDefault();
        PointInTime point = parse(text, Clock.system(zone));
        if (point instanceof Time(Instant time) && Parser.isLocal(text)) {
            SystemZone.offsetAt(time).ifPresent(shown -> Parser.requireOffset(text, time.atZone(zone), shown));
        }
        return point;
    }

    /** The rules of {@link #parse}. */
    final class Parser {

        private static final Pattern REVISION = Pattern.compile("\\d+");
        private static final Pattern TIME = Pattern.compile("(?:(?<date>\\d{4}-\\d\\d-\\d\\d)[T ])?"
                + "(?<hour>\\d\\d?)(?<rest>:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)"
                + "(?: ?(?<offset>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)"
                // Go adds the abbreviation of the zone, and the monotonic clock
                + "(?:(?<=\\d{4}) (?:[A-Z]{3,5}|[+-]\\d{2,4})(?: M=[+-][\\d.]+)?)?)?"
                + "(?: \\([\\w ]+ (?:AGO|FROM NOW)\\))?");
        private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)?");
        private static final Pattern NUMBER_WITH_UNIT = Pattern.compile(NUMBER.pattern() + "\\s*\\p{L}+");
        private static final String AGO = " AGO";

        private Parser() {}

        private static PointInTime read(String text, @Nullable Clock clock) {
            String value = text.strip().toUpperCase(Locale.ROOT);
            if (REVISION.matcher(value).matches()) {
                return revision(text, value);
            }
            if (value.startsWith("-")) {
                return distance(text, text.strip().substring(1).strip());
            }
            if (value.endsWith(AGO)) {
                return distance(
                        text,
                        value.substring(0, value.length() - AGO.length())
                                .strip()
                                .toLowerCase(Locale.ROOT));
            }
            Matcher time = TIME.matcher(value);
            if (!time.matches()) {
                throw invalid(
                        text,
                        "is not a point in time; use a revision such as 42, a time such as "
                                + (clock == null ? "" : "10:42 or ")
                                + "2026-03-01T10:42:00Z, or a distance such as -5m");
            }
            try {
                return new Time(instant(text, time, clock));
            } catch (DateTimeException impossible) {
                throw invalid(text, "is not a valid date or time of day");
            }
        }

        /** The examples in the errors of {@link Durations} lack the minus, and so are no points in time. */
        private static Ago distance(String text, String amount) {
            try {
                return new Ago(Durations.parse(amount));
            } catch (IllegalArgumentException invalid) {
                if (NUMBER.matcher(amount).matches()) {
                    throw invalid(text, "has no unit; write -" + amount + "s, -" + amount + "m or -" + amount + "h");
                }
                throw NUMBER_WITH_UNIT.matcher(amount).matches()
                        ? invalid
                        : invalid(text, "is not a distance; use a form such as -10s, -1m30s or -2h");
            }
        }

        private static boolean isLocal(String text) {
            Matcher time = TIME.matcher(text.strip().toUpperCase(Locale.ROOT));
            return time.matches() && time.group("offset") == null;
        }

        private static void requireOffset(String text, ZonedDateTime read, ZoneOffset shown) {
            if (!shown.equals(read.getOffset())) {
                throw invalid(
                        text,
                        "is in an unclear time zone: 'date' has the offset " + shown + ", but Java has "
                                + read.getZone() + ". Write " + text.strip() + shown
                                + ", or set TZ to a name such as Europe/Berlin");
            }
        }

        private static Revision revision(String text, String digits) {
            try {
                long revision = Long.parseLong(digits);
                if (revision == 0) {
                    throw invalid(text, "is not a revision; the first one is 1");
                }
                return new Revision(revision);
            } catch (NumberFormatException tooLarge) {
                throw invalid(text, "is too large for a revision");
            }
        }

        private static Instant instant(String text, Matcher parts, @Nullable Clock clock) {
            String hour = parts.group("hour");
            LocalTime time = LocalTime.parse(
                    (hour.length() == 1 ? "0" : "") + hour + parts.group("rest").replace(',', '.'));
            String date = parts.group("date");
            String offset = parts.group("offset");
            if (date != null && offset != null) {
                return inZone(text, LocalDateTime.of(LocalDate.parse(date), time), ZoneId.of(offset));
            }
            if (clock == null) {
                throw invalid(text, "needs a date and a time zone, as in 2026-03-01T10:42:00Z");
            }
            ZoneId zone = offset == null ? clock.getZone() : ZoneId.of(offset);
            LocalDate day = date == null ? LocalDate.now(clock.withZone(zone)) : LocalDate.parse(date);
            return inZone(text, LocalDateTime.of(day, time), zone);
        }

        /** A guess at a change of daylight saving time could be wrong by an hour. */
        private static Instant inZone(String text, LocalDateTime time, ZoneId zone) {
            List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
            if (offsets.isEmpty()) {
                throw invalid(text, "does not exist in the time zone " + zone + ", whose clocks skip it");
            }
            if (offsets.size() > 1) {
                throw invalid(
                        text,
                        "occurs twice in the time zone " + zone + "; write " + time + offsets.getFirst() + " or " + time
                                + offsets.getLast());
            }
            return time.toInstant(offsets.getFirst());
        }

        private static IllegalArgumentException invalid(String text, String problem) {
            return new IllegalArgumentException("\"" + text + "\" " + problem);
        }
    }
}
