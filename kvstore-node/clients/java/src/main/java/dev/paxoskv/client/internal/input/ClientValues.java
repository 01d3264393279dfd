package dev.paxoskv.client.internal.input;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the values that the command line and the Java client share. Each method throws an {@link IllegalArgumentException}. */
public final class ClientValues {
    public static final String DEFAULT_ENDPOINT = "localhost:4000";

    /** The limit for the file of a password or a token. */
    public static final int LONGEST_SECRET = 64 << 10;

    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern BLANK = Pattern.compile("[\\s\\h\\p{Cf}]*+");

    private ClientValues() {}

    /** Returns the timeout of the option or variable with this name. */
    public static Duration timeout(String name, Duration given) {
        if (given.toMillis() < 1 || given.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new IllegalArgumentException(name + " must be from 1ms to 10m, got " + given.toMillis()
                    + "ms; a number without a unit counts seconds");
        }
        return given;
    }

    /** Returns a token without the white space and the word "Bearer" that people copy with it. */
    public static String token(String given) {
        String bare = given.strip().replaceFirst("(?i)^bearer +", "");
        if (bare.chars().anyMatch(c -> c <= ' ' || c > '~')) {
            throw new IllegalArgumentException(
                    "the token has a space, a line end or a character that is not ASCII; copy it again");
        }
        return bare;
    }

    /** Returns the password in the text of a file: one line. Spaces belong to it, line ends do not. */
    public static String password(String file, String text) {
        List<String> lines = visibleLines(text).stream()
                .distinct() // scripts answer both prompts
                .toList();
        if (lines.size() != 1) {
            String problem = lines.isEmpty() ? " is empty" : " has " + lines.size() + " different lines";
            throw new IllegalArgumentException(file + problem + "; expected a password on one line");
        }
        return lines.getFirst();
    }

    /** Returns the lines that have more than white space. */
    public static List<String> visibleLines(String text) {
        return text.lines().filter(line -> !BLANK.matcher(line).matches()).toList();
    }
}
