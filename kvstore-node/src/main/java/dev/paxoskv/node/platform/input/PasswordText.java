package dev.paxoskv.node.platform.input;

import dev.paxoskv.client.internal.input.ClientValues;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The text of a password file. White space around a password belongs to it, because other programs read the same file. It is
 * seldom meant, so a new password from a file must not have it.
 */
public final class PasswordText {
    private static final String INVISIBLE = "[\\s\\h\\p{Cf}]";
    private static final Pattern PADDED = Pattern.compile("\\A" + INVISIBLE + "|" + INVISIBLE + "\\z");

    private PasswordText() {}

    /** Returns the lines that have more than white space. */
    public static List<String> lines(String text) {
        return ClientValues.visibleLines(text);
    }

    /** Returns whether a password begins or ends with a character that people do not see. */
    public static boolean isPadded(String password) {
        return PADDED.matcher(password).find();
    }

    /** Returns the message for such a password in this file. */
    public static String paddedIn(String file) {
        return "the password in " + file + " begins or ends with white space";
    }
}
