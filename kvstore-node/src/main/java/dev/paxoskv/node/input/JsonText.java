package dev.paxoskv.node.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HexFormat;

/** Decodes JSON bodies. It rejects what a lenient decoder would replace, because two different keys could become one. */
public final class JsonText {
    private static final char BYTE_ORDER_MARK = 0xFEFF;
    private static final int ESCAPE_LENGTH = 6;

    private JsonText() {}

    /** The body is not Unicode text. The message is for the client. */
    public static final class InvalidException extends Exception {
        InvalidException(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * Returns the text of a body in UTF-8, UTF-16 or UTF-32, without its byte order mark.
     *
     * @throws InvalidException if the body has invalid bytes, or an escape for half of a surrogate pair
     */
    public static String decode(byte[] body) throws InvalidException {
        Charset charset = charsetOf(body);
        ByteBuffer bytes = ByteBuffer.wrap(body);
        String text;
        try {
            text = charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException _) {
            throw new InvalidException("the body is not valid " + charset.name() + " at byte " + (bytes.position() + 1)
                    + "; send it in UTF-8");
        }
        requireWholePairs(text);
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    /** JSON starts with a byte order mark or an ASCII character, so the first bytes show the encoding. */
    private static Charset charsetOf(byte[] body) {
        if (body.length < 2) {
            return UTF_8;
        }
        int first = ByteBuffer.wrap(body).getChar();
        if (first == BYTE_ORDER_MARK || body[0] == 0) {
            return first == 0 ? UTF_32BE : UTF_16BE;
        }
        if (first == Character.reverseBytes(BYTE_ORDER_MARK) || body[1] == 0) {
            return body.length >= 4 && body[2] == 0 && body[3] == 0 ? UTF_32LE : UTF_16LE;
        }
        return UTF_8;
    }

    private static void requireWholePairs(String json) throws InvalidException {
        int at = json.indexOf('\\');
        while (at >= 0) {
            char unit = escaped(json, at);
            boolean isPair =
                    Character.isHighSurrogate(unit) && Character.isLowSurrogate(escaped(json, at + ESCAPE_LENGTH));
            if (Character.isSurrogate(unit) && !isPair) {
                throw new InvalidException("the body has the escape " + json.substring(at, at + ESCAPE_LENGTH)
                        + " without the other half of its surrogate pair; send whole characters");
            }
            at = json.indexOf('\\', at + (isPair ? 2 * ESCAPE_LENGTH : 2));
        }
    }

    /** Returns the UTF-16 code unit of the escape at an index; 0 if there is none. */
    private static char escaped(String json, int at) {
        if (at + ESCAPE_LENGTH > json.length() || json.charAt(at) != '\\' || json.charAt(at + 1) != 'u') {
            return 0;
        }
        for (int i = at + 2; i < at + ESCAPE_LENGTH; i++) {
            if (!HexFormat.isHexDigit(json.charAt(i))) {
                return 0;
            }
        }
        return (char) HexFormat.fromHexDigits(json, at + 2, at + ESCAPE_LENGTH);
    }
}
