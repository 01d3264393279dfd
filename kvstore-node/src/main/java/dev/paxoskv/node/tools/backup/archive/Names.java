package dev.paxoskv.node.tools.backup.archive;

import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The names of files: numbers of a fixed width between dashes, so that they sort by slot. */
final class Names {
    private static final int DIGITS = 18;
    private static final long LARGEST = 999_999_999_999_999_999L;
    private static final Pattern NUMBERS = Pattern.compile("\\d{18}(-\\d{18})*");

    private Names() {}

    static String of(String directory, long... numbers) {
        StringJoiner name = new StringJoiner("-", directory + "/", "");
        for (long number : numbers) {
            String digits = Long.toString(Math.clamp(number, 0, LARGEST));
            name.add("0".repeat(DIGITS - digits.length()) + digits);
        }
        return name.toString();
    }

    /** Returns the numbers in the name of a file; none if it is a foreign file. */
    static long[] numbers(String name) {
        return NUMBERS.matcher(name).matches()
                ? Pattern.compile("-")
                        .splitAsStream(name)
                        .mapToLong(Long::parseLong)
                        .toArray()
                : new long[0];
    }
}
