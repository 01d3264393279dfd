package dev.paxoskv.node.api.rest.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A small JSON object in a request: known fields with text values. A {@code ttl} may also be a number. */
public final class JsonBody {

    private static final int MAX_LENGTH = 16_384;

    private final JsonNode json;

    private JsonBody(JsonNode json) {
        this.json = json;
    }

    /**
     * Parses a body; a missing body is an empty object.
     *
     * @param names the allowed fields
     * @throws ProblemException if the body is not such an object
     */
    public static JsonBody of(byte[] body, String... names) {
        return of(body, Set.of(), names);
    }

    /** Parses a body that may also have deprecated fields. Errors do not suggest them. */
    public static JsonBody of(byte[] body, Set<String> deprecated, String... names) {
        String text = JsonTree.text(body);
        if (text.length() > MAX_LENGTH) {
            throw rejected("the body must not be larger than " + MAX_LENGTH + " characters");
        }
        JsonNode json = JsonTree.parse(text);
        if (!json.isObject() && !json.isMissingNode()) {
            throw rejected("the body is not a JSON object");
        }
        List<String> known = List.of(names);
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            String name = field.getKey();
            if (!known.contains(name) && !deprecated.contains(name)) {
                throw rejected("unknown field '" + name + "'; allowed fields: " + String.join(", ", known));
            }
            // ids are hexadecimal, so a JSON number would be ambiguous
            if (!field.getValue().isTextual()
                    && !(name.equals("ttl") && field.getValue().isNumber())) {
                throw rejected("the field " + name + " must be a string: \"" + name + "\": \"...\"");
            }
        }
        return new JsonBody(json);
    }

    /** Returns the text of a field; empty if it is missing. */
    public String text(String name) {
        JsonNode value = json.path(name);
        return value.canConvertToExactIntegral() && value.canConvertToLong()
                ? Long.toString(value.longValue())
                : value.asText();
    }

    /** Returns the text of a field or of its deprecated alias; empty if both are missing. */
    public String text(String name, String alias) {
        if (json.has(name) && json.has(alias)) {
            throw rejected("give the field " + name + " or its deprecated alias " + alias + ", not both");
        }
        return text(json.has(alias) ? alias : name);
    }

    /** Returns a field as a member's id; {@link MemberId#NONE} if it is missing. */
    public MemberId memberId(String name) {
        String text = text(name);
        return text.isEmpty() ? MemberId.NONE : Parameters.memberId(name, text);
    }

    private static ProblemException rejected(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }
}
