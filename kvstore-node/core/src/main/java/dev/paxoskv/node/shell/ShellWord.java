package dev.paxoskv.node.shell;

/** Quotes a name, a path or an address for a POSIX shell, so that it stays text in a printed command. */
public final class ShellWord {
    /** zsh expands a word that starts with an equals sign. */
    private static final String PLAIN = "(?!=)[\\w@%+=:,./-]+";

    private ShellWord() {}

    /** Returns the text of a value as one word, with quotes only if it needs them. */
    public static String of(Object value) {
        String text = value.toString();
        return text.matches(PLAIN) ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
