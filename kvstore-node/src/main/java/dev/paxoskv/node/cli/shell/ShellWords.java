package dev.paxoskv.node.cli.shell;

import java.util.ArrayList;
import java.util.List;

/** Splits command lines into words, and quotes words, as a POSIX shell does. */
final class ShellWords {
    private static final String PLAIN = "_./:=@%+,-";
    private static final String ESCAPED_IN_QUOTES = "\"\\$`";

    private ShellWords() {}

    /**
     * How a line ends.
     *
     * @param quote the open quote, or 0
     * @param isContinued whether it ends with a backslash that joins it with the next line
     * @param isAlmostContinued whether only white space follows a backslash that stands alone
     */
    record Ending(char quote, boolean isContinued, boolean isAlmostContinued) {
        /** The state before the first line of a command. */
        static final Ending NONE = new Ending((char) 0, false, false);
    }

    /** Returns the words of a line. An open quote ends with the line. */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        splitInto(words, line, (char) 0);
        return words;
    }

    /** Returns the ending of a line that continues a line with the given ending. */
    static Ending ending(String line, Ending before) {
        return splitInto(new ArrayList<>(), line, before.quote());
    }

    /** Adds the words of a line that begins within this quote, or 0. */
    private static Ending splitInto(List<String> words, String line, char opened) {
        StringBuilder word = new StringBuilder();
        boolean inWord = false;
        boolean isContinued = false;
        boolean isAlmostContinued = false;
        int last = line.stripTrailing().length() - 1;
        char quote = opened;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote == 0 && Character.isWhitespace(c)) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
                continue;
            }
            inWord = true;
            if (c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (c == '\\' && i + 1 < line.length() && isEscaped(line.charAt(i + 1), quote)) {
                isAlmostContinued = i == last && (i == 0 || Character.isWhitespace(line.charAt(i - 1)));
                i++;
                word.append(line.charAt(i));
            } else {
                isContinued = c == '\\' && i + 1 == line.length() && quote != '\'';
                word.append(c);
            }
        }
        if (inWord) {
            words.add(word.toString());
        }
        return new Ending(quote, isContinued, isAlmostContinued);
    }

    /** Returns whether a backslash before this character is removed. */
    private static boolean isEscaped(char c, char quote) {
        return quote == 0 || (quote == '"' && ESCAPED_IN_QUOTES.indexOf(c) >= 0);
    }

    /** Returns the words up to the cursor at the end of the line. The last one is the word that the user types. */
    static List<String> typed(String line) {
        List<String> words = split(line);
        boolean space = line.endsWith(" ") && !line.endsWith("\\ ");
        if (line.isEmpty() || space) {
            words.add("");
        }
        return words;
    }

    /** Returns a word with a backslash before each character that is special in shells. */
    static String quote(String word) {
        StringBuilder quoted = new StringBuilder();
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (!Character.isLetterOrDigit(c) && PLAIN.indexOf(c) < 0) {
                quoted.append('\\');
            }
            quoted.append(c);
        }
        return quoted.toString();
    }
}
