package dev.paxoskv.node.api.etcd.http;

import com.google.gson.JsonParseException;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.paxoskv.node.api.limits.JsonText;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
        Message.Builder message = request.newBuilderForType();
        try {
            PARSER.merge(json, message);
        } catch (InvalidProtocolBufferException malformed) {
            throw invalid(describe(malformed));
        }
        return message.build();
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
     * Writes a response.
     *
     * @throws io.grpc.StatusRuntimeException if it is too large
     */
    String answer(Object message) {
        if (((Message) message).getSerializedSize() > maxAnswerBytes) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the response is too large for JSON: request fewer keys, or use gRPC. If the"
                            + " request writes, it has taken effect")
                    .asRuntimeException();
        }
        try {
            return PRINTER.print((Message) message);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}
