package dev.paxoskv.node.server.port.gateway;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.node.platform.input.InvalidTextException;
import dev.paxoskv.node.platform.input.JsonInput;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the body of a request to etcd's gateway. As in etcd, unknown fields and unknown names of enum values are ignored.
 *
 * <p>Lenient JSON, such as comments or names without quotes, is accepted as long as it has only one meaning. Protobuf's
 * {@code JsonFormat} cannot tell: it decodes the number 8080 as base64, and takes the last of two values of a field.
 */
final class JsonRequests {
    private static final int MAX_MESSAGES = 10_000;

    /** As with gRPC. Gson limits the depth of arrays and of unknown fields. */
    private static final int MAX_DEPTH = 100;

    /** Limits the length and the exponent of a number, and so the time for its conversion. */
    private static final int MAX_DIGITS = 1000;

    private static final Pattern POSITION = Pattern.compile("at line (\\d+) column (\\d+)");

    private final JsonReader json;
    private final UnquotedValues unquoted;
    private final ElementLimits.Count elements;
    private int depth;

    /** The messages of a body, and the approximate heap that they use. */
    record Parsed(List<Message> messages, long bytes) {}

    private JsonRequests(String text, ElementLimits.Count elements) {
        this.elements = elements;
        json = new JsonReader(new StringReader(text));
        json.setStrictness(Strictness.LENIENT);
        unquoted = new UnquotedValues(text);
    }

    /**
     * Returns the messages in a body: one, or several if the client of the method streams.
     *
     * @throws StatusRuntimeException if any of them is invalid, or as soon as they have too many elements
     */
    static Parsed parse(MethodDescriptor<?, ?> method, byte[] body, ElementLimits limits) {
        Message empty = (Message)
                Objects.requireNonNull(((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype());
        try {
            String text = JsonInput.text(body);
            if (text.isBlank()) {
                return new Parsed(List.of(empty), 0);
            }
            JsonRequests parser = new JsonRequests(text, limits.count(empty));
            List<Message> messages =
                    method.getType().clientSendsOneMessage() ? List.of(parser.only(empty)) : parser.stream(empty);
            long content =
                    messages.stream().mapToLong(Message::getSerializedSize).sum();
            return new Parsed(messages, content + parser.elements.bytes());
        } catch (InvalidTextException noText) {
            throw invalid(String.valueOf(noText.getMessage()));
        } catch (IOException malformed) {
            Matcher at = POSITION.matcher(String.valueOf(malformed.getMessage()));
            throw invalid("the body is not valid JSON"
                    + (at.find() ? " at line " + at.group(1) + ", column " + at.group(2) : ""));
        }
    }

    private Message only(Message empty) throws IOException {
        Message request = message(empty.newBuilderForType(), "the body");
        if (anotherMessageFollows()) {
            throw invalid("the body has several messages, but this method takes one; send several requests");
        }
        return request;
    }

    private boolean anotherMessageFollows() {
        try {
            return json.peek() == JsonToken.BEGIN_OBJECT;
        } catch (IOException _) {
            return false; // etcd also ignores what follows the message, such as a brace too many
        }
    }

    private List<Message> stream(Message empty) throws IOException {
        List<Message> requests = new ArrayList<>();
        while (json.peek() != JsonToken.END_DOCUMENT) {
            if (requests.size() == MAX_MESSAGES) {
                throw invalid("the body has more than " + MAX_MESSAGES + " messages; send several requests");
            }
            elements.add(1);
            requests.add(message(empty.newBuilderForType(), "each message"));
        }
        return requests;
    }

    private Message message(Message.Builder message, String what) throws IOException {
        if (json.peek() != JsonToken.BEGIN_OBJECT) {
            throw invalid(what + " must be a JSON object");
        }
        if (depth++ > MAX_DEPTH) {
            throw invalid("the messages of the body are nested more than " + MAX_DEPTH + " deep");
        }
        Map<String, Object> seen = new HashMap<>();
        json.beginObject();
        while (json.hasNext()) {
            field(message, json.nextName(), seen);
        }
        json.endObject();
        depth--;
        return message.build();
    }

    /** A field has two names, such as {@code range_end} and {@code rangeEnd}. The unused one may be null. */
    private void field(Message.Builder message, String name, Map<String, Object> seen) throws IOException {
        FieldDescriptor field = find(message, name);
        if (field == null) {
            json.skipValue();
            return;
        }
        Object value = field.isRepeated() ? list(message, field) : value(message, field);
        Object earlier =
                value == null ? seen.get(name) : seen.getOrDefault(field.getName(), seen.get(field.getJsonName()));
        if (earlier != null && !earlier.equals(value)) {
            throw invalid(field, "has two different values");
        }
        if (value != null) {
            OneofDescriptor choice = field.getContainingOneof();
            if (earlier == null && choice != null && message.hasOneof(choice)) {
                throw invalid(
                        field,
                        "cannot be combined with "
                                + message.getOneofFieldDescriptor(choice).getName());
            }
            seen.put(name, value);
            message.setField(field, value);
        }
    }

    private static @Nullable FieldDescriptor find(Message.Builder message, String name) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getName().equals(name) || field.getJsonName().equals(name)) {
                return field;
            }
        }
        return null;
    }

    private @Nullable List<Object> list(Message.Builder parent, FieldDescriptor field) throws IOException {
        if (skipsNull()) {
            return null;
        }
        if (json.peek() != JsonToken.BEGIN_ARRAY) {
            throw invalid(field, "must be an array");
        }
        List<Object> values = new ArrayList<>();
        json.beginArray();
        while (json.hasNext()) {
            elements.add(1);
            Object value = value(parent, field);
            if (value != null) {
                values.add(value);
            } else if (field.getType() != FieldDescriptor.Type.ENUM) {
                throw invalid(field, "has an element that is null or missing");
            }
        }
        json.endArray();
        return values;
    }

    private boolean skipsNull() throws IOException {
        boolean isNull = json.peek() == JsonToken.NULL;
        if (isNull) {
            json.nextNull();
        }
        return isNull;
    }

    private @Nullable Object value(Message.Builder parent, FieldDescriptor field) throws IOException {
        if (skipsNull()) {
            return null;
        }
        return switch (field.getType()) {
            case MESSAGE -> message(parent.newBuilderForField(field), "the field " + field.getName());
            case STRING -> string(field, scalar(field));
            case BYTES -> bytes(field, scalar(field));
            case BOOL -> bool(field, scalar(field));
            case ENUM -> constant(field, scalar(field));
            case INT64, UINT64 -> number(field, scalar(field));
            default -> throw new IllegalArgumentException("unsupported type of " + field.getFullName());
        };
    }

    /** Returns the text of a value. Some encoders wrap each one in an array. */
    private String scalar(FieldDescriptor field) throws IOException {
        JsonToken token = json.peek();
        if (token == JsonToken.BEGIN_ARRAY) {
            json.beginArray();
            String only = scalar(field);
            if (json.hasNext()) {
                throw invalid(field, "has the wrong type");
            }
            json.endArray();
            return only;
        }
        String text = switch (token) {
            case STRING, NUMBER -> json.nextString();
            case BOOLEAN -> Boolean.toString(json.nextBoolean());
            default -> throw invalid(field, "has the wrong type");
        };
        if (field.getType() == FieldDescriptor.Type.BYTES
                && (token != JsonToken.STRING || unquoted.isAmbiguous(field, text))) {
            throw invalid(field, "must be base64 in quotes");
        }
        return text;
    }

    private static String string(FieldDescriptor field, String text) {
        String defect = JsonInput.defectOf(text);
        if (!defect.isEmpty()) {
            throw invalid(field, defect);
        }
        return text;
    }

    /** Tools such as {@code base64} insert line ends, and etcd ignores them. */
    private static ByteString bytes(FieldDescriptor field, String wrapped) {
        String text = wrapped.replace("\r", "").replace("\n", "");
        Base64.Decoder decoder =
                text.contains("-") || text.contains("_") ? Base64.getUrlDecoder() : Base64.getDecoder();
        try {
            return UnsafeByteOperations.unsafeWrap(decoder.decode(text));
        } catch (IllegalArgumentException _) {
            throw invalid(field, "is not valid base64");
        }
    }

    private static boolean bool(FieldDescriptor field, String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(field, "must be true or false");
        };
    }

    private static @Nullable EnumValueDescriptor constant(FieldDescriptor field, String text) {
        EnumValueDescriptor named = field.getEnumType().findValueByName(text);
        BigInteger number = named == null ? integer(text) : null;
        return number == null || number.bitLength() >= Integer.SIZE
                ? named
                : field.getEnumType().findValueByNumberCreatingIfUnknown(number.intValue());
    }

    private static long number(FieldDescriptor field, String text) {
        BigInteger number = integer(text);
        if (field.getType() == FieldDescriptor.Type.INT64) {
            if (number == null || number.bitLength() >= Long.SIZE) {
                throw invalid(field, "must be a signed 64-bit integer");
            }
        } else if (number == null || number.signum() < 0 || number.bitLength() > Long.SIZE) {
            throw invalid(field, "must be an unsigned 64-bit integer");
        }
        return number.longValue();
    }

    /** Also takes forms such as {@code 60.0} and {@code 6e1}. Returns null if the text is no integer. */
    private static @Nullable BigInteger integer(String text) {
        if (text.length() > MAX_DIGITS) {
            return null;
        }
        try {
            BigDecimal number = new BigDecimal(text);
            return Math.abs((long) number.scale()) > MAX_DIGITS ? null : number.toBigIntegerExact();
        } catch (NumberFormatException | ArithmeticException _) {
            return null;
        }
    }

    private static StatusRuntimeException invalid(FieldDescriptor field, String fault) {
        return invalid("the field " + field.getName() + " " + fault);
    }

    private static StatusRuntimeException invalid(String description) {
        return Status.INVALID_ARGUMENT.withDescription(description).asRuntimeException();
    }
}
