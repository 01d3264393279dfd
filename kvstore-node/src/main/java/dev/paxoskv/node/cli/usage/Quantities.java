package dev.paxoskv.node.cli.usage;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.node.platform.input.Sizes;
import java.math.BigInteger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for the values of options: numbers, durations and sizes. */
public final class Quantities {
    private Quantities() {}

    /** Replaces picocli's converters for whole numbers, whose messages name Java types. Call it after adding commands. */
    public static void register(CommandLine top) {
        ITypeConverter<Long> longs = text -> whole(text, Long.SIZE).longValue();
        ITypeConverter<Integer> integers = text -> whole(text, Integer.SIZE).intValue();
        top.registerConverter(long.class, longs).registerConverter(Long.class, longs);
        top.registerConverter(int.class, integers).registerConverter(Integer.class, integers);
    }

    private static BigInteger whole(String text, int bits) {
        BigInteger number;
        try {
            number = new BigInteger(text.strip());
        } catch (NumberFormatException _) {
            throw new TypeConversionException('"' + text + "\" is not a whole number; use only digits");
        }
        if (number.bitLength() >= bits) {
            throw new TypeConversionException('"' + text + "\" is too large");
        }
        return number;
    }

    /** A duration in whole seconds, such as {@code 90} or {@code 1m30s}. */
    public static final class Seconds implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return Durations.parseWhole(text, ChronoUnit.SECONDS);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    /** A duration such as {@code 500ms}; a plain number counts seconds. */
    public static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return Durations.parse(text, ChronoUnit.SECONDS);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }

    /** A size such as {@code 16MiB}; a plain number counts bytes. */
    public static final class Bytes implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return Sizes.parse(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }
}
