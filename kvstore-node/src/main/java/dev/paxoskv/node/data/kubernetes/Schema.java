package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of the built-in kinds of Kubernetes. The program in {@code src/schema/kubernetes} derives them from the Go
 * types of Kubernetes, and writes these lines:
 *
 * <pre>
 * module PATH VERSION
 * kind API_VERSION KIND TYPE
 * type TYPE JSON_FORM
 * field NUMBER NAME SHAPE TYPE omit|keep    (of the last type)
 * </pre>
 */
final class Schema {
    static final String RESOURCE = "schema.gz";

    /** Every stored kind has its metadata in field 1. */
    private static final Message UNKNOWN_KIND =
            new Message(JsonForm.OBJECT, List.of(new Field(1, "metadata", Shape.POINTER, "meta/v1.ObjectMeta", true)));

    private static @Nullable Schema loaded;

    private final Map<String, String> kinds = new HashMap<>();
    private final Map<String, Message> types = new HashMap<>();

    /** How a Go struct holds a field. The fields of an inlined struct appear in JSON as those of its owner. */
    enum Shape {
        VALUE,
        POINTER,
        INLINE,
        LIST,
        MAP
    }

    /** @param type string, bytes, bool, int, double, or the name of a message type */
    record Field(int number, String name, Shape shape, String type, boolean omitEmpty) {}

    record Message(JsonForm form, List<Field> fields) {}

    private Schema(String text) {
        List<Field> fields = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "module" -> {}
                case "kind" -> kinds.put(words[1] + " " + words[2], words[3]);
                case "type" -> {
                    fields = new ArrayList<>();
                    types.put(words[1], new Message(JsonForm.valueOf(words[2]), fields));
                }
                case "field" ->
                    fields.add(new Field(
                            Integer.parseInt(words[1]),
                            words[2],
                            Shape.valueOf(words[3]),
                            words[4],
                            words[5].equals("omit")));
                default -> throw new IllegalStateException(RESOURCE + " has an invalid line: " + line);
            }
        }
    }

    static synchronized Schema get() {
        if (loaded == null) {
            loaded = new Schema(text());
        }
        return loaded;
    }

    static String text() {
        try (InputStream in =
                new GZIPInputStream(requireNonNull(Schema.class.getResourceAsStream(RESOURCE), RESOURCE))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Message kind(String apiVersion, String kind) {
        String name = kinds.get(apiVersion + " " + kind);
        return name == null ? UNKNOWN_KIND : type(name);
    }

    Message type(String name) {
        return requireNonNull(types.get(name), name);
    }
}
