package dev.paxoskv.node.imports;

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
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            JsonNode value = value();
            if (ExportEntries.isKnown(field)) {
                item.fields().set(field, value);
            } else if (item.fields().size() < MOST_IGNORED) {
                item.fields().putNull(field);
            }
        }
        return item;
    }

    /** Reads the value that starts at the current token. */
    JsonNode value() throws IOException {
        JsonToken token = parser.currentToken();
        parser.skipChildren();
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
