package dev.paxoskv.node.port.gateway;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.paxoskv.node.api.etcd.ExecutedWrite;
import dev.paxoskv.node.input.JsonText;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the messages of a method to and from JSON, in the format of etcd's gateway. Bytes are base64, and 64-bit
 * numbers are strings. Fields with default values are omitted, and unknown fields of requests are ignored.
 */
final class JsonMessages {
    private static final int MAX_MESSAGES = 10_000;
    private static final Pattern POSITION = Pattern.compile("at line (\\d+) column (\\d+)");
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private final MethodDescriptor<Object, Object> method;
    private final Message request;
    private final int maxAnswerBytes;

    /** @param maxAnswerBytes the size of a response before its conversion */
    JsonMessages(MethodDescriptor<Object, Object> method, int maxAnswerBytes) {
        this.method = method;
        this.maxAnswerBytes = maxAnswerBytes;
        request = prototype(method.getRequestMarshaller());
    }

    private static Message prototype(Marshaller<Object> marshaller) {
        if (marshaller instanceof PrototypeMarshaller<Object> known
                && known.getMessagePrototype() instanceof Message message) {
            return message;
        }
        throw new IllegalArgumentException("a method without protobuf messages");
    }

    /**
     * Parses the messages in a body: one, or several if the client of the method streams.
     *
     * @throws io.grpc.StatusRuntimeException if any of them is invalid
     */
    List<Object> requests(byte[] body) {
        String text;
        try {
            text = JsonText.decode(body);
        } catch (JsonText.InvalidException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
        if (text.isBlank()) {
            return List.of(request("{}"));
        }
        return method.getType().clientSendsOneMessage() ? List.of(request(text)) : stream(text);
    }

    private List<Object> stream(String text) {
        List<Object> requests = new ArrayList<>();
        JsonStreamParser messages = new JsonStreamParser(text);
        try {
            while (messages.hasNext()) {
                if (requests.size() == MAX_MESSAGES) {
                    throw invalid("the body has more than " + MAX_MESSAGES + " messages; send several requests");
                }
                requests.add(request(messages.next().toString()));
            }
        } catch (JsonParseException malformed) {
            throw invalid(describe(malformed));
        }
        return requests;
    }

    private Object request(String json) {
        try {
            return parse(json);
        } catch (InvalidProtocolBufferException malformed) {
            try {
                return parse(unwrapped(JsonParser.parseString(json), request.getDescriptorForType())
                        .toString());
            } catch (JsonParseException noJson) {
                throw invalid(describe(malformed));
            } catch (InvalidProtocolBufferException stillMalformed) {
                throw invalid(describe(stillMalformed));
            }
        }
    }

    private Message parse(String json) throws InvalidProtocolBufferException {
        Message.Builder message = request.newBuilderForType();
        PARSER.merge(json, message);
        return message.build();
    }

    /**
     * Removes the line ends from the base64 values of a message, or of an array of them. Tools such as {@code base64} insert
     * them, and etcd ignores them. Gson has limited the depth.
     */
    private static JsonElement unwrapped(JsonElement json, Descriptor type) {
        if (json instanceof JsonArray messages) {
            messages.forEach(message -> unwrapped(message, type));
        } else if (json instanceof JsonObject message) {
            for (FieldDescriptor field : type.getFields()) {
                Stream.of(field.getName(), field.getJsonName())
                        .distinct()
                        .filter(message::has)
                        .forEach(name -> message.add(name, unwrappedValue(message.get(name), field)));
            }
        }
        return json;
    }

    private static JsonElement unwrappedValue(JsonElement value, FieldDescriptor field) {
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            return unwrapped(value, field.getMessageType());
        }
        if (field.getType() != FieldDescriptor.Type.BYTES || !value.isJsonPrimitive()) {
            return value;
        }
        String text = value.getAsString().replace("\r", "").replace("\n", "");
        try {
            var _ = (text.contains("-") || text.contains("_") ? Base64.getUrlDecoder() : Base64.getDecoder())
                    .decode(text);
        } catch (IllegalArgumentException _) {
            throw invalid("the field " + field.getName() + " is not valid base64");
        }
        return new JsonPrimitive(text);
    }

    /** The messages of wrapped exceptions name Java classes, so only their position is used. */
    private static String describe(Exception malformed) {
        String message = String.valueOf(malformed.getMessage());
        if (malformed.getCause() == null) {
            return message;
        }
        Matcher position = POSITION.matcher(message);
        if (position.find()) {
            return "the body is not valid JSON at line " + position.group(1) + ", column " + position.group(2);
        }
        return message.startsWith("Failed to parse") || message.contains("Exception")
                ? "a field of the body has the wrong type"
                : message;
    }

    private static StatusRuntimeException invalid(String description) {
        return Status.INVALID_ARGUMENT.withDescription(description).asRuntimeException();
    }

    /**
     * Writes a response. That of an executed write has only the limit of the state machine.
     *
     * @throws io.grpc.StatusRuntimeException if it is too large
     */
    String answer(Object message) {
        if (((Message) message).getSerializedSize() > maxAnswerBytes && !ExecutedWrite.isAnswered()) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the response is too large for JSON: request fewer keys, or use gRPC")
                    .asRuntimeException();
        }
        try {
            return PRINTER.print((Message) message);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}
