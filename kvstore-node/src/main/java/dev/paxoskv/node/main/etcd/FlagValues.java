package dev.paxoskv.node.main.etcd;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.node.platform.input.ConfigException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The flags that were given, with checked values in one spelling. An empty value counts as not given. */
final class FlagValues {
    private final Map<Flag, String> values = new LinkedHashMap<>();

    /**
     * Sets or replaces a value.
     *
     * @param source where it was given, for the message
     * @throws ConfigException if it does not fit the type of the flag
     */
    void set(Flag flag, String text, String source) {
        String value = text.strip();
        try {
            values.put(
                    flag,
                    switch (flag.type()) {
                        // with another spelling, the node would miss the data in that directory
                        case TEXT, OPTIONAL_TEXT -> flag.name().endsWith("-dir") ? text : value;
                        case BOOLEAN -> truth(value);
                        case NUMBER -> Long.toString(whole(value));
                        case DURATION -> Durations.parse(value).isZero() ? "0s" : value;
                    });
        } catch (IllegalArgumentException invalid) {
            throw new ConfigException("invalid " + source + ": " + invalid.getMessage());
        }
    }

    private static String truth(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "t", "true", "y", "yes", "on" -> "true";
            case "0", "f", "false", "n", "no", "off" -> "false";
            default -> throw new IllegalArgumentException("expected true or false, got \"" + value + "\"");
        };
    }

    /** Reads Go's forms, such as {@code 0x10} and {@code 1_000}, and the exponents with which Helm prints large numbers. */
    private static long whole(String value) {
        try {
            return value.matches("\\d+(\\.0|(\\.\\d+)?[eE]\\+?\\d{1,2})")
                    ? new BigDecimal(value).longValueExact()
                    : Long.decode(value.replace("_", ""));
        } catch (NumberFormatException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    "expected a whole number without a unit, got \"" + value + "\"", invalid);
        }
    }

    /** Returns the flags that ask for something. */
    List<Flag> active() {
        return values.keySet().stream().filter(flag -> isActive(flag.name())).toList();
    }

    boolean isActive(String name) {
        return !text(name).equals(flag(name).neutral());
    }

    Optional<String> given(String name) {
        return Optional.ofNullable(values.get(flag(name))).filter(value -> !value.isEmpty());
    }

    /** Returns the given value, or else the neutral one. */
    String text(String name) {
        return given(name).orElse(flag(name).neutral());
    }

    long number(String name) {
        return Long.parseLong(text(name));
    }

    /** Returns the elements of a list with commas. */
    List<String> list(String name) {
        return Stream.of(text(name).split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private static Flag flag(String name) {
        return FlagTable.find(name).orElseThrow();
    }
}
