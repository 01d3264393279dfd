package dev.paxoskv.client.internal.input;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads durations: {@code 500ms}, {@code 10s}, {@code 1m30s}, {@code 1.5h}, {@code 7d}, {@code 5 minutes}, or ISO 8601
 * such as {@code PT10S}. A result is never negative, and fits into a {@code long} of nanoseconds.
 *
 * <p>All methods throw an {@link IllegalArgumentException} whose message names the value and the fix. The caller adds
 * the name of the option or setting.
 */
public final class Durations {
    private static final String NUMBER = "(?:\\d+(?:\\.\\d+)?|\\.\\d+)";
    private static final Pattern PLAIN = Pattern.compile(NUMBER);
    private static final Pattern PART = Pattern.compile("(" + NUMBER + ")\\s*(\\p{L}+)\\s*");
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);
    private static final String EXPECTED = "is not a duration; use a form such as 500ms, 10s, 1m30s or 2h";
    private static final String TOO_LONG = "is too long; the maximum is 292 years";

    private Durations() {}

    /** Reads a duration that needs a unit, unless it is 0. */
    public static Duration parse(String text) {
        return read(text, null);
    }

    /** Reads a duration in which a number without a unit counts {@code plainUnit}. */
    public static Duration parse(String text, ChronoUnit plainUnit) {
        return read(text, plainUnit);
    }

    /** Reads a duration as a whole number of {@code unit}, which is also the unit of a plain number. Never rounds. */
    public static long parseWhole(String text, ChronoUnit unit) {
        long nanos = read(text, unit).toNanos();
        long nanosPerUnit = unit.getDuration().toNanos();
        if (nanos % nanosPerUnit != 0) {
            String name =
                    unit == ChronoUnit.MILLIS ? "milliseconds" : unit.name().toLowerCase(Locale.ROOT);
            throw invalid(text, "is not a whole number of " + name);
        }
        return nanos / nanosPerUnit;
    }

    private static Duration read(String text, @Nullable ChronoUnit plainUnit) {
        String value = text.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\+", "");
        if (value.startsWith("-")) {
            throw invalid(text, "must not be negative");
        }
        if (value.startsWith("p")) {
            return iso(text, value);
        }
        if (!PLAIN.matcher(value).matches()) {
            return ofNanos(text, sumOfParts(text, value));
        }
        if (plainUnit != null) {
            return ofNanos(text, nanos(value, plainUnit));
        }
        if (new BigDecimal(value).signum() != 0) {
            throw invalid(text, "has no unit; write " + value + "ms, " + value + "s, " + value + "m or " + value + "h");
        }
        return Duration.ZERO;
    }

    private static BigDecimal sumOfParts(String text, String value) {
        Matcher part = PART.matcher(value);
        BigDecimal sum = BigDecimal.ZERO;
        int position = 0;
        do {
            if (!part.region(position, value.length()).lookingAt()) {
                throw invalid(text, EXPECTED);
            }
            sum = sum.add(nanos(part.group(1), unit(text, part.group(2))));
            position = part.end();
        } while (position < value.length());
        return sum;
    }

    private static ChronoUnit unit(String text, String name) {
        return switch (name) {
            case "ns" -> ChronoUnit.NANOS;
            case "us", "µs", "μs" -> ChronoUnit.MICROS;
            case "ms", "msec", "millis", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
            case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
            case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
            case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
            case "d", "day", "days" -> ChronoUnit.DAYS;
            case "w", "week", "weeks" -> ChronoUnit.WEEKS;
            default -> throw invalid(text, "has the unknown unit \"" + name + "\"; use ms, s, m, h or d");
        };
    }

    private static BigDecimal nanos(String number, ChronoUnit unit) {
        return new BigDecimal(number)
                .multiply(BigDecimal.valueOf(unit.getDuration().toNanos()));
    }

    private static Duration ofNanos(String text, BigDecimal nanos) {
        BigInteger whole = nanos.toBigInteger();
        if (whole.bitLength() >= Long.SIZE) {
            throw invalid(text, TOO_LONG);
        }
        // 0 often means "no limit", so a positive value must not become 0
        if (whole.signum() == 0 && nanos.signum() != 0) {
            throw invalid(text, "is shorter than 1ns");
        }
        return Duration.ofNanos(whole.longValue());
    }

    private static Duration iso(String text, String value) {
        Duration duration;
        try {
            duration = Duration.parse(value);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException('"' + text + "\" " + EXPECTED, e);
        }
        if (duration.isNegative()) {
            throw invalid(text, "must not be negative");
        }
        if (duration.compareTo(LONGEST) > 0) {
            throw invalid(text, TOO_LONG);
        }
        return duration;
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException('"' + text + "\" " + problem);
    }
}
