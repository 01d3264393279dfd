package dev.paxoskv.node.tools.imports;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/**
 * The JSON of an export. It holds only one small object in memory at a time.
 *
 * @param name the name of the file in messages
 * @param skippedLines the lines before the first one that the parser sees
 */
record JsonSource(JsonParser parser, String name, long skippedLines) {
    private static final int MOST_IGNORED = 16;

    /** The parser remembers the names in each open object, to find one that is there twice. */
    private static final int MOST_NAME_CHARS = 1 << 20;

    /** All known fields together. The largest value needs 13.4 million in base64. */
    private static final int MOST_TEXT_CHARS = 16 << 20;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /**
     * An object, and the line in which it starts. Arrays and objects in it are empty.
     *
     * @param fields those that a format knows, and the names of the first others
     */
    record Item(ObjectNode fields, String source, long line) {
        InvalidExportException invalid(String cause) {
            return new InvalidExportException(source + ", line " + line + ": " + cause);
        }
    }

    /** Returns the line of the current token. */
    long line() {
        return skippedLines + parser.currentTokenLocation().getLineNr();
    }

    InvalidExportException invalid(String cause) {
        return new InvalidExportException(name + ", line " + line() + ": " + cause);
    }

    /** Reads the object that starts at the current token. */
    Item item() throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw invalid("expected an object with a key and a value, found " + kind(value()));
        }
        Item item = new Item(NODES.objectNode(), name, line());
        long nameChars = 0;
        long textChars = 0;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            nameChars = withName(nameChars);
            parser.nextToken();
            if (ExportEntries.isKnown(field)) {
                JsonNode value = value();
                textChars += value.isTextual() ? value.textValue().length() : 0;
                item.fields().set(field, value);
            } else {
                skipValue();
                if (item.fields().size() < MOST_IGNORED) {
                    item.fields().putNull(field);
                }
            }
            if (textChars > MOST_TEXT_CHARS) {
                throw item.invalid(ExportEntries.TOO_LARGE);
            }
        }
        return item;
    }

    /** Moves to the end of the value that starts at the current token. */
    void skipValue() throws IOException {
        long nameChars = 0;
        int open = parser.currentToken().isStructStart() ? 1 : 0;
        while (open > 0) {
            JsonToken token = parser.nextToken();
            if (token == JsonToken.FIELD_NAME) {
                nameChars = withName(nameChars);
            }
            open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        }
    }

    /** Adds the length of the current name. */
    private long withName(long nameChars) throws IOException {
        long sum = nameChars + parser.getTextLength() + 1;
        if (sum > MOST_NAME_CHARS) {
            throw invalid("an object has too many fields; expected a key and a value");
        }
        return sum;
    }

    /** Reads the value that starts at the current token. */
    JsonNode value() throws IOException {
        JsonToken token = parser.currentToken();
        skipValue();
        return switch (token) {
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(token == JsonToken.VALUE_TRUE);
            case START_ARRAY -> NODES.arrayNode();
            case START_OBJECT -> NODES.objectNode();
            default -> NODES.nullNode();
        };
    }

    /** Returns the type of a value for messages. */
    static String kind(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING, BINARY -> "a string";
            case NUMBER -> "a number";
            case BOOLEAN -> "a boolean";
            case ARRAY -> "an array";
            case OBJECT, POJO -> "an object";
            case NULL, MISSING -> "null";
        };
    }
}
