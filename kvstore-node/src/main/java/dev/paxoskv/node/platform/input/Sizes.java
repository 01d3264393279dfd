package dev.paxoskv.node.platform.input;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads sizes: {@code 4096}, {@code 8GB}, {@code 16MiB}, {@code 1.5 GiB}. As in Kubernetes, {@code G} and {@code GB}
 * are powers of 1000, and {@code Gi} and {@code GiB} are powers of 1024. Case does not matter. A result is never negative.
 *
 * <p>The parsers throw an {@link IllegalArgumentException} whose message names the value and the fix. The caller adds
 * the name of the option or setting.
 */
public final class Sizes {
    /** The bytes of one MiB. */
    public static final long MIB = 1L << 20;

    private static final long KIBI = 1024;
    private static final String PREFIXES = "kmgtp";
    private static final Pattern SIZE =
            Pattern.compile("\\+?(?<number>\\d+(?:\\.\\d+)?)\\s*(?<unit>(?:(?<prefix>[kmgtp])(?<binary>i)?)?b?)");

    private Sizes() {}

    /** Reads a size in bytes; a number without a unit counts bytes. */
    public static long parse(String text) {
        return parse(text, 1);
    }

    /** Reads a size in bytes; a number without a unit counts units of {@code plainUnitBytes} bytes. */
    public static long parse(String text, long plainUnitBytes) {
        String value = text.strip().toLowerCase(Locale.ROOT);
        if (value.startsWith("-")) {
            throw invalid(text, "must not be negative");
        }
        Matcher size = SIZE.matcher(value);
        if (!size.matches()) {
            throw invalid(text, "is not a size; use a form such as 4096, 16MiB or 8GB");
        }
        BigDecimal unit = size.group("unit").isEmpty() ? BigDecimal.valueOf(plainUnitBytes) : bytesOfUnit(size);
        BigDecimal exact = new BigDecimal(size.group("number")).multiply(unit);
        BigInteger bytes = exact.toBigInteger();
        boolean rounded = exact.compareTo(new BigDecimal(bytes)) != 0;
        if (rounded && (bytes.signum() == 0 || unit.compareTo(BigDecimal.ONE) == 0)) {
            throw invalid(text, "is not a whole number of bytes; use a form such as 4096, 16MiB or 1.5GB");
        }
        if (bytes.bitLength() >= Long.SIZE) {
            throw invalid(text, "is too large; the maximum is " + Long.MAX_VALUE + " bytes");
        }
        return bytes.longValue();
    }

    /** Returns a size for people, such as {@code 1.5 MiB}. */
    public static String text(long bytes) {
        if (bytes < KIBI) {
            return bytes + " B";
        }
        double shown = bytes;
        int unit = -1;
        while (shown >= KIBI && unit < 3) {
            shown /= KIBI;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", shown, new String[] {"KiB", "MiB", "GiB", "TiB"}[unit]);
    }

    private static BigDecimal bytesOfUnit(Matcher size) {
        String prefix = size.group("prefix");
        int power = prefix == null ? 0 : PREFIXES.indexOf(prefix) + 1;
        return BigDecimal.valueOf(size.group("binary") == null ? 1000 : 1024).pow(power);
    }

    private static IllegalArgumentException invalid(String text, String problem) {
        return new IllegalArgumentException('"' + text + "\" " + problem);
    }
}
