package dev.paxoskv.node.platform.input;

import dev.paxoskv.client.model.Bytes;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Consumer;

/** Escapes the characters that control a terminal, or that hide or reorder text. The web console escapes the same ones. */
public final class Visible {
    private static final int PIECE_CHARS = 8 << 10;

    private Visible() {}

    public static boolean isHidden(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    /** Keeps line ends and tabs. The escapes are those of JSON, so JSON keeps its meaning. */
    public static String lines(String text) {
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

    /** Returns a key or value as one unambiguous line. Bytes that are not UTF-8 are encoded in base64. */
    public static String stored(byte[] bytes) {
        StringBuilder shown = new StringBuilder();
        stored(bytes, shown::append);
        return shown.toString();
    }

    /** Passes the same line on in pieces, because it can have six times as many characters as the value has bytes. */
    public static void stored(byte[] bytes, Consumer<String> pieces) {
        Bytes stored = Bytes.of(bytes);
        if (!stored.isText()) {
            pieces.accept("\\base64:" + Base64.getEncoder().encodeToString(bytes));
            return;
        }
        String text = stored.text();
        int start = 0;
        while (start < text.length()) {
            int end = Math.min(text.length(), start + PIECE_CHARS);
            end += Character.isHighSurrogate(text.charAt(end - 1)) ? 1 : 0;
            pieces.accept(stored(text.substring(start, end)));
            start = end;
        }
    }

    /** Like {@link #line}, and also escapes backslashes. */
    public static String stored(String text) {
        return line(text.replace("\\", "\\\\"));
    }
}
