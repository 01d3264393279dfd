package dev.paxoskv.node.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Keys and values in answers: a field has them as text if they are UTF-8, else its twin {@code _base64} has the bytes. */
public final class Utf8 {
    private Utf8() {}

    /** Decodes UTF-8; returns null for other bytes. */
    public static @Nullable String textOrNull(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException _) {
            return null;
        }
    }

    /** Returns bytes in base64; null if they are UTF-8. */
    public static @Nullable String base64OrNull(byte[] bytes) {
        return textOrNull(bytes) == null ? Base64.getEncoder().encodeToString(bytes) : null;
    }
}
