package dev.paxoskv.node.server.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** Tells text from other bytes. */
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
}
