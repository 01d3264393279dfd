package dev.paxoskv.node.server.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The path and query of a request, taken from the raw request line. Nothing is normalized, percent-escapes are decoded once,
 * and {@code +} is a plus sign. So keys can contain {@code //}, {@code ..} and every byte.
 */
public final class RequestTarget {

    /** The parameter with a key in base64. */
    public static final String KEY_BASE64 = "key_base64";

    private final String path;
    private final Map<String, byte[]> parameters;

    private RequestTarget(String path, Map<String, byte[]> parameters) {
        this.path = path;
        this.parameters = parameters;
    }

    /**
     * Parses a request's URI.
     *
     * @throws ProblemException if the query has a broken percent-escape
     */
    public static RequestTarget of(String uri) {
        String target = withoutOrigin(uri);
        int query = target.indexOf('?');
        return query < 0
                ? new RequestTarget(target, Map.of())
                : new RequestTarget(target.substring(0, query), parametersOf(target.substring(query + 1)));
    }

    /** Returns the path of a request's URI, still escaped. */
    public static String pathOf(String uri) {
        String target = withoutOrigin(uri);
        int query = target.indexOf('?');
        return query < 0 ? target : target.substring(0, query);
    }

    /** Clients send absolute URIs to proxies, so servers must accept them too. */
    private static String withoutOrigin(String uri) {
        if (uri.startsWith("/")) {
            return uri;
        }
        int scheme = uri.indexOf("://");
        int path = scheme < 0 ? -1 : uri.indexOf('/', scheme + 3);
        return path < 0 ? "/" : uri.substring(path);
    }

    /** If a parameter occurs several times, the first one counts. */
    private static Map<String, byte[]> parametersOf(String query) {
        Map<String, byte[]> parameters = new LinkedHashMap<>();
        for (String part : query.split("&", -1)) {
            if (!part.isEmpty()) {
                int equals = part.indexOf('=');
                String name = equals < 0 ? part : part.substring(0, equals);
                String value = equals < 0 ? "" : part.substring(equals + 1);
                parameters.putIfAbsent(new String(unescape(name), UTF_8), unescape(value));
            }
        }
        return parameters;
    }

    /** Returns the decoded bytes of the path after a prefix. */
    public byte[] pathAfter(String prefix) {
        return unescape(path.substring(prefix.length()));
    }

    public String path() {
        return path;
    }

    /** Returns the bytes of a parameter; null if it is missing. */
    public byte @Nullable [] bytes(String name) {
        return parameters.get(name);
    }

    /** Returns a parameter as text; null if it is missing. */
    public @Nullable String text(String name) {
        byte[] value = parameters.get(name);
        return value == null ? null : new String(value, UTF_8);
    }

    /**
     * Rejects unknown parameters, which are usually misspelled.
     *
     * @throws ProblemException for the first unknown parameter
     */
    public RequestTarget requireOnly(String... names) {
        List<String> known = Arrays.asList(names);
        for (String name : parameters.keySet()) {
            if (!known.contains(name)) {
                throw Problem.invalid("unknown parameter '" + name + "'; allowed parameters: "
                        + String.join(", ", known.stream().sorted().toList()));
            }
        }
        return this;
    }

    /** Returns a parameter that is an integer of 1 or more. */
    public long positive(String name, long otherwise) {
        return Parameters.positive(name, text(name), otherwise);
    }

    /** Returns a parameter that is a key or a prefix; empty if it is missing. */
    public byte[] key(String name) {
        byte[] value = bytes(name);
        return value == null ? new byte[0] : Parameters.key(name, value);
    }

    /** Returns whether a flag is set. */
    public boolean flag(String name) {
        return Parameters.flag(name, text(name));
    }

    /** Returns the consistency of a read. */
    public Consistency consistency() {
        String text = text("consistency");
        return switch (text) {
            case null -> Consistency.LINEARIZABLE;
            case "linearizable" -> Consistency.LINEARIZABLE;
            case "stale" -> Consistency.STALE;
            default ->
                throw Problem.invalid(
                        "consistency must be 'linearizable' (the default) or 'stale', got '" + text + "'");
        };
    }

    private static byte[] unescape(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%') {
                bytes.write(escaped(text, i));
                i += 2;
            } else if (c <= 0xff) {
                bytes.write(c);
            } else {
                bytes.writeBytes(String.valueOf(c).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static int escaped(String text, int percent) {
        int high = percent + 2 < text.length() ? Character.digit(text.charAt(percent + 1), 16) : -1;
        int low = high < 0 ? -1 : Character.digit(text.charAt(percent + 2), 16);
        if (low < 0) {
            String broken = text.substring(percent, Math.min(text.length(), percent + 3));
            throw Problem.invalid("bad percent-encoding '" + broken
                    + "': write each byte as % and two hexadecimal digits, and a percent sign as %25");
        }
        return high << 4 | low;
    }
}
