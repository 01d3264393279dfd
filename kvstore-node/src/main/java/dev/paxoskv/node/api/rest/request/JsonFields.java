package dev.paxoskv.node.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object in a request. Unknown fields and wrong types are errors that name the field, because a
 * misspelled condition must not be ignored.
 */
public final class JsonFields {
    private static final String BASE64 = "_base64";

    /** The fields with bytes, which may end with {@link #BASE64}. */
    private static final Set<String> BYTES = Set.of("key", "value", "prefix", "prefixes", "start", "end");

    private final JsonNode object;
    private final String path;

    private JsonFields(JsonNode object, String path, Collection<String> known) {
        this.object = object;
        this.path = path;
        if (!object.isObject()) {
            throw Problem.invalid("invalid " + (path.isEmpty() ? "body" : path) + ": expected a JSON object");
        }
        object.fieldNames().forEachRemaining(name -> {
            String plain = name.endsWith(BASE64) ? name.substring(0, name.length() - BASE64.length()) : name;
            if (!known.contains(BYTES.contains(plain) ? plain : name)) {
                throw Problem.invalid("unknown field " + at(name) + ": expected " + String.join(", ", known));
            }
        });
    }

    /**
     * Parses a body.
     *
     * @param known the allowed fields; fields with bytes may end with {@code _base64}
     */
    public static JsonFields of(byte[] body, String... known) {
        return ofTransaction(body, 0, known);
    }

    /** The same with room for this many operations in each list. */
    public static JsonFields ofTransaction(byte[] body, int operations, String... known) {
        return new JsonFields(Json.parse(Json.text(body), operations), "", Arrays.asList(known));
    }

    /** Returns the objects in an array; none if the field is missing. */
    public List<JsonFields> objects(String name, String... known) {
        JsonNode array = object.path(name);
        if (!array.isMissingNode() && !array.isArray()) {
            throw Problem.invalid("invalid " + at(name) + ": expected an array");
        }
        List<JsonFields> objects = new ArrayList<>();
        for (JsonNode element : array) {
            objects.add(new JsonFields(element, at(name) + "[" + objects.size() + "]", Arrays.asList(known)));
        }
        return objects;
    }

    /** Returns the strings in an array; none if the field is missing. */
    public List<String> texts(String name) {
        JsonNode array = object.path(name);
        if (!array.isMissingNode() && !(array.isArray() && array.valueStream().allMatch(JsonNode::isTextual))) {
            throw Problem.invalid("invalid " + at(name) + ": expected an array of strings");
        }
        return array.valueStream().map(JsonNode::textValue).toList();
    }

    /** Returns the bytes of the texts under a name, and then those in base64 under the name with {@code _base64}. */
    public List<byte[]> byteStrings(String name) {
        return Stream.concat(
                        texts(name).stream().map(text -> text.getBytes(UTF_8)),
                        texts(name + BASE64).stream().map(encoded -> Parameters.base64(at(name + BASE64), encoded)))
                .toList();
    }

    public JsonFields object(String name, String... known) {
        return new JsonFields(object.path(name), at(name), Arrays.asList(known));
    }

    /** Returns the only field of this list that the object has. */
    public String oneOf(String... names) {
        List<String> present = Arrays.stream(names).filter(this::has).toList();
        if (present.size() != 1) {
            throw Problem.invalid("invalid " + (path.isEmpty() ? "body" : path) + ": expected exactly one of "
                    + String.join(", ", names));
        }
        return present.getFirst();
    }

    public boolean has(String name) {
        return object.has(name) || object.has(name + BASE64);
    }

    /** Returns a field with bytes: text under its name, or base64 under the name with {@code _base64}. */
    public byte[] bytes(String name) {
        JsonNode text = object.path(name);
        JsonNode encoded = object.path(name + BASE64);
        if (text.isMissingNode() == encoded.isMissingNode()) {
            throw Problem.invalid("invalid " + at(name) + ": expected " + name + " or " + name + BASE64);
        }
        if (!(text.isMissingNode() ? encoded : text).isTextual()) {
            throw Problem.invalid("invalid " + at(name) + ": expected a string");
        }
        return text.isMissingNode()
                ? Parameters.base64(at(name + BASE64), encoded.textValue())
                : text.textValue().getBytes(UTF_8);
    }

    /** Returns a revision or another number from 0 on: a string of digits, or a JSON number. */
    public long number(String name) {
        String text = scalar(name);
        if (text == null || !Parameters.DIGITS.matcher(text).matches()) {
            throw Problem.invalid(
                    "invalid " + at(name) + " " + object.path(name) + ": expected an integer of 0 or more");
        }
        return Long.parseLong(text);
    }

    public long number(String name, long otherwise) {
        return object.has(name) ? number(name) : otherwise;
    }

    /** Returns the id of a lease, given in hexadecimal digits. */
    public long lease(String name) {
        String text = scalar(name);
        if (text == null || !Parameters.HEXADECIMAL.matcher(text).matches()) {
            throw Problem.invalid("invalid " + at(name) + " " + object.path(name)
                    + ": expected the id of a lease, up to 16 hexadecimal digits");
        }
        return Long.parseUnsignedLong(text, 16);
    }

    public boolean flag(String name) {
        JsonNode value = object.path(name);
        if (!value.isMissingNode() && !value.isBoolean()) {
            throw Problem.invalid("invalid " + at(name) + " " + value + ": expected true or false");
        }
        return value.booleanValue();
    }

    public String text(String name, String otherwise) {
        String text = object.has(name) ? object.path(name).textValue() : otherwise;
        if (text == null) {
            throw Problem.invalid("invalid " + at(name) + ": expected a string");
        }
        return text;
    }

    private @Nullable String scalar(String name) {
        JsonNode value = object.path(name);
        return value.isTextual() || value.isIntegralNumber() ? value.asText() : null;
    }

    public String at(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
