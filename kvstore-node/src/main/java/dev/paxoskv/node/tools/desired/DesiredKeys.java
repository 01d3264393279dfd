package dev.paxoskv.node.tools.desired;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.platform.input.Visible;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.RequestSize;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.tools.rest.OperationFailure;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The keys and values that a prefix should have, in memory. A key's <em>name</em> is what follows the prefix. A defect of the
 * source is an {@link OperationFailure}, whose message never has a value, because that can be a secret. Used by one thread.
 */
public final class DesiredKeys {
    static final int MOST_KEYS = 1_000_000;
    static final int MOST_BYTES = 128 << 20;

    /** Of names in a file, and of directories. */
    static final int MOST_DEPTH = 64;

    /** Of the text of a file, with its comments and escapes. */
    static final int MOST_CHARS = 4 * MOST_BYTES;

    private final String source;
    private final byte[] prefix;
    private final NavigableMap<byte[], Value> values = new TreeMap<>(Keys.ORDER);
    private long bytes;

    /** @param line 0 if the source has no lines */
    private record Value(byte[] bytes, long line) {}

    /** @param source its name in messages */
    public DesiredKeys(String source, String prefix) {
        this.source = source;
        this.prefix = prefix.getBytes(UTF_8);
    }

    /** Completes a prefix to a folder, so that {@code app} does not select the keys of {@code apple/}. */
    public static String folder(String prefix) {
        return prefix.isEmpty() || "/:.".contains(prefix.substring(prefix.length() - 1)) ? prefix : prefix + "/";
    }

    /** Adds a key that starts with the prefix. */
    public void addKey(byte[] key, byte[] value, long line) {
        if (key.length < prefix.length || !Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
            throw invalid(
                    line,
                    "the key " + quoted(key) + " is outside the prefix " + quoted(prefix)
                            + "; to copy keys to another prefix, export them with --format yaml");
        }
        if (key.length == 0) {
            throw invalid(line, "the key is empty");
        }
        if (key.length > Limits.DEFAULT.maxKeyBytes()) {
            throw invalid(line, "the key is longer than " + (Limits.DEFAULT.maxKeyBytes() >> 10) + " KiB");
        }
        if (value.length > RequestSize.MOST.bytes()) {
            throw tooLarge(line, key);
        }
        Value earlier = values.put(key, new Value(value, line));
        if (earlier != null) {
            throw repeated(line, "the key " + quoted(key), earlier.line());
        }
        bytes += key.length + value.length;
        requireRoom(line, values.size(), bytes);
    }

    void add(byte[] name, byte[] value, long line) {
        addKey(joined(prefix, name), value, line);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public int size() {
        return values.size();
    }

    /** Returns the keys in their order, without revisions. */
    public Iterator<KeyValue> iterator() {
        return values.entrySet().stream()
                .map(each -> new KeyValue(each.getKey(), each.getValue().bytes(), 0, 0, 0, 0))
                .iterator();
    }

    byte[] nameOf(KeyValue entry) {
        return Arrays.copyOfRange(entry.key(), prefix.length, entry.key().length);
    }

    String source() {
        return source;
    }

    /** Returns an empty set with the same prefix. */
    DesiredKeys another() {
        return new DesiredKeys(source, new String(prefix, UTF_8));
    }

    /** Returns the bytes of a text. An escape can stand for half of a character, which UTF-8 cannot hold. */
    byte[] bytesOf(String text, long line) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                String defect = JsonInput.defectOf(text);
                if (!defect.isEmpty()) {
                    throw invalid(line, "the text " + defect);
                }
                break;
            }
        }
        return text.getBytes(UTF_8);
    }

    void requireRoom(long line, long keys, long size) {
        if (keys > MOST_KEYS || size > MOST_BYTES) {
            throw invalid(
                    line,
                    "there are more than " + MOST_KEYS + " keys, or more than " + (MOST_BYTES >> 20)
                            + " MiB; use one file for each of several longer prefixes");
        }
    }

    void requireDepth(long line, int depth) {
        if (depth > MOST_DEPTH) {
            throw invalid(line, "the names are nested more than " + MOST_DEPTH + " levels deep");
        }
    }

    OperationFailure tooLarge(long line, byte[] key) {
        return invalid(
                line,
                "the value of " + quoted(key) + " is larger than " + (RequestSize.MOST.bytes() >> 20)
                        + " MiB, which no cluster accepts");
    }

    OperationFailure repeated(long line, String what, long earlierLine) {
        return invalid(line, what + " is already in line " + earlierLine + "; remove one of them");
    }

    OperationFailure invalid(long line, String cause) {
        return new OperationFailure(
                OperationFailure.Kind.FAILED, source + (line == 0 ? "" : ", line " + line) + ": " + cause);
    }

    static String quoted(byte[] key) {
        return '"' + Visible.stored(key) + '"';
    }

    static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
