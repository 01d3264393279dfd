package dev.paxoskv.node.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Converts bytes that may be UTF-8 text. */
public final class Utf8 {

    private Utf8() {}

    /** Writes bytes under a name if they are UTF-8, else in base64 under the name with {@code _base64}. */
    public static JsonObject put(JsonObject target, String name, byte[] bytes) {
        String text = textOrNull(bytes);
        return text == null
                ? target.put(name + "_base64", Base64.getEncoder().encodeToString(bytes))
                : target.put(name, text);
    }

    /** Decodes UTF-8; returns null for other bytes. */
    public static @Nullable String textOrNull(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException _) {
            return null;
        }
    }
}
