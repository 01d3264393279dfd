package dev.paxoskv.node.server.port.gateway;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds words such as {@code None} or {@code 0755} that stand without quotes where a body needs base64. A lenient reader reports
 * them as strings, and many of them are valid base64 by chance.
 */
final class UnquotedValues {
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+");

    /** What follows the name of a field up to the first character of such a word. Gson also takes = and => for the colon. */
    private static final String BEFORE_WORD = "[\"']?\\s*+(?::|=>?)[\\s\\[]*+(?!(?i:null)\\b)[\\w+-]";

    private final String body;
    private final boolean isStandard;
    private final boolean hasQuotes;
    private final Map<FieldDescriptor, Boolean> searched = new HashMap<>();

    UnquotedValues(String body) {
        this.body = body;
        isStandard = isStandard(body);
        hasQuotes = body.contains("\"") || body.contains("'");
    }

    private static boolean isStandard(String body) {
        try (JsonReader strict = new JsonReader(new StringReader(body))) {
            strict.skipValue();
            return strict.peek() == JsonToken.END_DOCUMENT;
        } catch (IOException _) {
            return false;
        }
    }

    /** Whether a string that was read for a field may not be meant as base64. A body without any quotes has lost them to a shell. */
    boolean isAmbiguous(FieldDescriptor field, String value) {
        if (isStandard) {
            return false;
        }
        return hasQuotes
                ? searched.computeIfAbsent(field, this::hasWord)
                : NUMBER.matcher(value).matches();
    }

    private boolean hasWord(FieldDescriptor field) {
        return Pattern.compile("\\b(?:" + field.getName() + "|" + field.getJsonName() + ")" + BEFORE_WORD)
                .matcher(body)
                .find();
    }
}
