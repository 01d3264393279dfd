package dev.paxoskv.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request, and whether it may be repeated. Immutable.
 *
 * @param target the path and the query, escaped
 */
public record Call(String method, String target, byte[] body, Map<String, String> headers, Effect effect) {
    private static final byte[] NO_BODY = {};
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** What a request does to the cluster. */
    public enum Effect {
        READ,
        /** A change that is repeatable, and so cheap that several members may get it at once, like a read. */
        HEDGED,
        /** A change that does no harm if it is executed twice, or late. */
        REPEATABLE,
        /** A change in a client session, which the cluster executes once, however often it is sent. */
        NUMBERED,
        /** A change that is sent again only if it was certainly not executed. */
        WRITE
    }

    public static Call get(String target) {
        return new Call("GET", target, NO_BODY, Map.of(), Effect.READ);
    }

    public static Call write(String method, String target) {
        return new Call(method, target, NO_BODY, Map.of(), Effect.WRITE);
    }

    public Call repeatable() {
        return new Call(method, target, body, headers, Effect.REPEATABLE);
    }

    public Call hedged() {
        return new Call(method, target, body, headers, Effect.HEDGED);
    }

    public Call readOnly() {
        return new Call(method, target, body, headers, Effect.READ);
    }

    /** Adds a parameter to the query, unless its value is null. {@link Bytes} need not be text. */
    public Call with(String name, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        String escaped = value instanceof Bytes bytes ? escape(bytes.toByteArray()) : escape(value.toString());
        return new Call(
                method, target + (target.contains("?") ? "&" : "?") + name + "=" + escaped, body, headers, effect);
    }

    /** Adds a parameter only if it is true. */
    public Call flag(String name, boolean set) {
        return set ? with(name, "true") : this;
    }

    public Call header(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new Call(method, target, body, all, effect);
    }

    public Call bytes(byte[] content) {
        return new Call(method, target, content, headers, effect);
    }

    public Call json(Record content) {
        return json(Wire.write(content));
    }

    public Call json(byte[] document) {
        return bytes(document).header("Content-Type", "application/json");
    }

    /** Escapes a part of a path or a query. Slashes are escaped too, so that proxies do not normalize the path. */
    public static String escape(String text) {
        return escape(text.getBytes(UTF_8));
    }

    /** Encodes every byte except RFC 3986's unreserved characters as {@code %XX}. */
    public static String escape(byte[] bytes) {
        StringBuilder escaped = new StringBuilder(bytes.length);
        for (byte each : bytes) {
            if (each > 0 && (Character.isLetterOrDigit(each) || "-._~".indexOf(each) >= 0)) {
                escaped.append((char) each);
            } else {
                escaped.append('%').append(HEX.toHexDigits(each));
            }
        }
        return escaped.toString();
    }
}
