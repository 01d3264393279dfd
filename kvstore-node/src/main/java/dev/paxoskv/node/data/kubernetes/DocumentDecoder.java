package dev.paxoskv.node.data.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;

/** Decodes JSON, and CBOR as Kubernetes writes it. It rejects what JSON cannot show exactly, such as a repeated name. */
final class DocumentDecoder {
    /** The tag "self-described CBOR" of RFC 8949, in ISO 8859-1. */
    static final String CBOR_PREFIX = "\u00d9\u00d9\u00f7";

    private static final int NO_TAG = -1;
    private static final int BASE64_TAG = 22;
    private static final int SELF_DESCRIBED_TAG = 55799;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final JsonParser parser;
    private final Budget budget;

    private DocumentDecoder(JsonParser parser, Budget budget) {
        this.parser = parser;
        this.budget = budget;
    }

    static JsonNode decode(ByteString bytes, Budget budget, int depth) throws IOException {
        // A factory remembers the names that it has seen, so each document gets its own.
        try (JsonParser parser = bytes.startsWith(ByteString.copyFrom(CBOR_PREFIX, ISO_8859_1))
                ? new CBORFactory().createParser(bytes.toByteArray())
                : new JsonFactory().createParser(text(bytes))) {
            parser.nextToken();
            JsonNode tree = new DocumentDecoder(parser, budget).value(depth);
            if (parser.nextToken() != null) {
                throw new IOException("data follows the document");
            }
            return tree;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IOException("a number is out of range", e);
        }
    }

    static String text(ByteString bytes) throws IOException {
        if (!bytes.isValidUtf8()) {
            throw new IOException("a string is not UTF-8");
        }
        return bytes.toStringUtf8();
    }

    /** Returns the node that Jackson reads for this number, so that equal numbers are equal nodes. */
    static JsonNode integer(long value) {
        return value == (int) value ? NODES.numberNode((int) value) : NODES.numberNode(value);
    }

    static JsonNode fraction(double value) throws IOException {
        if (!Double.isFinite(value)) {
            throw new IOException("a number is not finite");
        }
        boolean isWhole = value == Math.rint(value) && Math.abs(value) < 0x1p63;
        return isWhole ? integer((long) value) : DecimalNode.valueOf(BigDecimal.valueOf(value));
    }

    private JsonNode value(int depth) throws IOException {
        budget.spend(depth);
        int tag = parser instanceof CBORParser cbor ? cbor.getCurrentTag() : NO_TAG;
        JsonToken token = parser.currentToken();
        if (token == null || (tag != NO_TAG && tag != BASE64_TAG && tag != SELF_DESCRIBED_TAG)) {
            throw new IOException("a value is missing, or has an unknown tag");
        }
        return switch (token) {
            case START_OBJECT -> object(depth);
            case START_ARRAY -> array(depth);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            // Kubernetes writes its strings as the byte strings of CBOR.
            case VALUE_EMBEDDED_OBJECT ->
                NODES.textNode(
                        tag == BASE64_TAG
                                ? Base64.getEncoder().encodeToString(parser.getBinaryValue())
                                : text(ByteString.copyFrom(parser.getBinaryValue())));
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? NODES.numberNode(parser.getBigIntegerValue())
                        : integer(parser.getLongValue());
            case VALUE_NUMBER_FLOAT ->
                parser instanceof CBORParser
                        ? fraction(parser.getDoubleValue())
                        : DecimalNode.valueOf(parser.getDecimalValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE -> throw new IOException("a value is missing");
        };
    }

    private JsonNode object(int depth) throws IOException {
        ObjectNode object = NODES.objectNode();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            // The parser of CBOR replaces bytes in a name that are not UTF-8.
            if (object.has(name) || (parser instanceof CBORParser && name.contains("\ufffd"))) {
                throw new IOException("a name is repeated, or is not UTF-8");
            }
            parser.nextToken();
            object.set(name, value(depth + 1));
        }
        return object;
    }

    private JsonNode array(int depth) throws IOException {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(depth + 1));
        }
        return array;
    }
}
