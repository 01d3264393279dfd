package dev.paxoskv.node.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Base64;

/** How a message appears in JSON. Most are objects, but a time is a string, for example. */
enum JsonForm {
    OBJECT,
    /** The only field of the message: the text of a quantity, or a list of strings. */
    VALUE,
    TIME,
    MICRO_TIME,
    DURATION,
    INT_OR_STRING,
    /** Bytes that hold JSON or CBOR. */
    DOCUMENT,
    /** A JSON schema, or else the other field of the message. */
    SCHEMA_OR_OTHER;

    private static final long FIRST_SECOND = -62_135_596_800L; // of the year 1
    private static final long LAST_SECOND = 253_402_300_799L; // of the year 9999
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /**
     * Converts a message whose fields have the names that the generator of the schema gives them.
     *
     * @throws IOException if this form cannot show the message
     */
    JsonNode of(ObjectNode message, Budget budget, int depth) throws IOException {
        return switch (this) {
            case OBJECT -> message;
            case VALUE -> message.path("Value");
            case TIME, MICRO_TIME ->
                time(message.path("Seconds"), message.path("Nanos").asLong());
            case DURATION -> TextNode.valueOf(duration(message.path("Nanos").asLong()));
            case INT_OR_STRING -> intOrString(message);
            case DOCUMENT -> document(message.path("Raw"), budget, depth);
            case SCHEMA_OR_OTHER -> schemaOrOther(message);
        };
    }

    private JsonNode time(JsonNode seconds, long nanos) throws IOException {
        if (seconds.isNull() && nanos == 0) {
            return NullNode.instance;
        }
        long second = seconds.asLong();
        if (second < FIRST_SECOND || second > LAST_SECOND || nanos < 0 || nanos >= NANOS_PER_SECOND) {
            throw new IOException("a time is out of range");
        }
        String text = Instant.ofEpochSecond(second).toString();
        String micros = Long.toString(1_000_000 + nanos / 1000).substring(1);
        return TextNode.valueOf(this == TIME ? text : text.replace("Z", "." + micros + "Z"));
    }

    /** Formats a duration as Go does, such as {@code 1h0m2.5s} or {@code 1.5ms}. */
    static String duration(long nanos) {
        String sign = nanos < 0 ? "-" : "";
        long seconds = Math.abs(nanos / NANOS_PER_SECOND);
        long rest = Math.abs(nanos % NANOS_PER_SECOND);
        if (seconds == 0 && rest > 0) {
            return sign
                    + (rest < 1000 ? rest + "ns" : rest < 1_000_000 ? scaled(rest, 3) + "µs" : scaled(rest, 6) + "ms");
        }
        return sign
                + (seconds >= 3600 ? seconds / 3600 + "h" : "")
                + (seconds >= 60 ? seconds / 60 % 60 + "m" : "")
                + scaled(seconds % 60 * NANOS_PER_SECOND + rest, 9)
                + "s";
    }

    private static String scaled(long value, int decimals) {
        return BigDecimal.valueOf(value, decimals).stripTrailingZeros().toPlainString();
    }

    private static JsonNode intOrString(ObjectNode message) throws IOException {
        long type = message.path("Type").asLong();
        if (type != 0 && type != 1) {
            throw new IOException("a value is neither a number nor a string");
        }
        return message.path(type == 0 ? "IntVal" : "StrVal");
    }

    private static JsonNode document(JsonNode raw, Budget budget, int depth) throws IOException {
        return raw.isNull() || raw.asText().isEmpty()
                ? NullNode.instance
                : DocumentDecoder.decode(ByteString.copyFrom(Base64.getDecoder().decode(raw.asText())), budget, depth);
    }

    /** A list that has elements comes before the schema, and the schema before a boolean. */
    private static JsonNode schemaOrOther(ObjectNode message) {
        JsonNode schema = message.remove("Schema");
        JsonNode other = message.elements().next();
        return other.isArray() || schema.isNull() ? other : schema;
    }
}
