package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Converts a serialized protobuf message to the JSON of etcd's gateway, one piece at a time. Bytes are base64, 64-bit numbers are
 * strings, and fields with default values are omitted. Protobuf's {@code JsonFormat} prints the same text, but cannot pause.
 *
 * <p>The elements of a repeated field must be adjacent, as protobuf writes them. Only the types in etcd's responses are supported.
 */
final class JsonTranscoder implements Iterator<byte[]> {
    /** A piece ends with the step that reaches this size. */
    static final int PIECE_BYTES = 32 << 10;

    /** How much of a value one step encodes. A multiple of three, so that only the last step adds padding. */
    private static final int STEP_BYTES = 3 << 10;

    private static final Gson GSON = new Gson();

    private final CodedInputStream input;
    private final boolean asResult;
    private final Deque<OpenMessage> open = new ArrayDeque<>(4);
    private StringBuilder json = new StringBuilder();
    private int restOfValue;

    private static final class OpenMessage {
        final Descriptor type;
        final int outerLimit;

        @Nullable FieldDescriptor lastField;

        OpenMessage(Descriptor type, int outerLimit) {
            this.type = type;
            this.outerLimit = outerLimit;
        }

        String endOfLastField() {
            return lastField != null && lastField.isRepeated() ? "]" : "";
        }
    }

    /** @param asResult whether to wrap the message in an object with the field {@code result}, as in a stream */
    JsonTranscoder(Descriptor type, CodedInputStream input, boolean asResult) {
        this.input = input;
        this.asResult = asResult;
        json.append(asResult ? "{\"result\":{" : "{");
        open.push(new OpenMessage(type, Integer.MAX_VALUE));
    }

    @Override
    public boolean hasNext() {
        return !open.isEmpty();
    }

    /** Returns the next piece in UTF-8. */
    @Override
    public byte[] next() {
        try {
            while (hasNext() && json.length() < PIECE_BYTES) {
                step(open.element());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] piece = json.toString().getBytes(UTF_8);
        json = new StringBuilder(); // a paused transcoder keeps no buffer
        return piece;
    }

    private void step(OpenMessage message) throws IOException {
        if (restOfValue > 0) {
            continueBytes();
        } else if (input.isAtEnd()) {
            input.popLimit(open.pop().outerLimit);
            json.append(message.endOfLastField()).append(asResult && open.isEmpty() ? "}}" : "}");
        } else {
            field(message, input.readTag());
        }
    }

    private void field(OpenMessage message, int tag) throws IOException {
        FieldDescriptor field = message.type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        if (field == null) {
            input.skipField(tag);
            return;
        }
        if (field.equals(message.lastField)) {
            json.append(',');
        } else {
            json.append(message.endOfLastField()).append(message.lastField == null ? "" : ",");
            quote(field.getName());
            json.append(field.isRepeated() ? ":[" : ":");
            message.lastField = field;
        }
        value(field);
    }

    private void value(FieldDescriptor field) throws IOException {
        switch (field.getType()) {
            case BOOL -> json.append(input.readBool());
            case UINT32 -> json.append(Integer.toUnsignedLong(input.readUInt32()));
            case INT64 -> quote(Long.toString(input.readInt64()));
            case UINT64 -> quote(Long.toUnsignedString(input.readUInt64()));
            case STRING -> GSON.toJson(input.readString(), json);
            case ENUM -> {
                int number = input.readEnum();
                EnumValueDescriptor known = field.getEnumType().findValueByNumber(number);
                json.append(known == null ? Integer.toString(number) : '"' + known.getName() + '"');
            }
            case BYTES -> {
                restOfValue = input.readRawVarint32();
                json.append('"');
                continueBytes();
            }
            case MESSAGE -> {
                open.push(new OpenMessage(field.getMessageType(), input.pushLimit(input.readRawVarint32())));
                json.append('{');
            }
            default -> throw new IllegalArgumentException("unsupported type of " + field.getFullName());
        }
    }

    private void continueBytes() throws IOException {
        int length = Math.min(restOfValue, STEP_BYTES);
        json.append(Base64.getEncoder().encodeToString(input.readRawBytes(length)));
        restOfValue -= length;
        if (restOfValue == 0) {
            json.append('"');
        }
    }

    private void quote(String plain) {
        json.append('"').append(plain).append('"');
    }
}
