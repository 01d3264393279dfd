package dev.paxoskv.node.cli.common;

import java.util.HexFormat;

/** Escapes the characters that control a terminal, or that hide or reorder text. The web console escapes the same ones. */
public final class Visible {
    private Visible() {}

    public static boolean isHidden(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    /** Keeps line ends and tabs. The escapes are those of JSON, so JSON keeps its meaning. */
    static String lines(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            if (point == '\n' || point == '\t' || !isHidden(point)) {
                shown.appendCodePoint(point);
                return;
            }
            for (char unit : Character.toChars(point)) {
                shown.append("\\u").append(HexFormat.of().toHexDigits(unit));
            }
        });
        return shown.toString();
    }

    /** Also escapes line ends and tabs. Backslashes stay, so text that is escaped already does not change. */
    public static String line(String text) {
        return lines(text).replace("\n", "\\n").replace("\t", "\\t");
    }
}
