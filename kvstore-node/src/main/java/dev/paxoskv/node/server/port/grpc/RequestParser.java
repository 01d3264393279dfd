package dev.paxoskv.node.server.port.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.Objects;

/**
 * Parses the requests of a gRPC method within the {@link ElementLimits}. Protobuf's parser has no such limit, so a scan of the
 * field headers counts the elements first. It allocates nothing, and skips keys and values. Thread-safe.
 */
final class RequestParser implements Marshaller<RequestParser.Result> {
    /** Enough for as many nested transactions as one branch has operations by default, so that they get etcd's error. */
    private static final int MAX_DEPTH = 300;

    /** A message of up to this size needs no scan, because it has few elements. */
    private static final int SHORT_BYTES = 256;

    /** The parser copies keys and values, so the next message can use the same array. */
    private static final ThreadLocal<WeakReference<byte[]>> BUFFER =
            ThreadLocal.withInitial(() -> new WeakReference<>(null));

    sealed interface Result {}

    /** A request, and the approximate heap that it uses. */
    record Parsed(Message request, long bytes) implements Result {}

    record Rejected(Status reason) implements Result {}

    private final ElementLimits limits;
    private final Message empty;
    private final ProtoMethodDescriptorSupplier schema;
    private final boolean keepsUnknownFields;
    private final Parser<? extends Message> parser;

    RequestParser(MethodDescriptor<?, ?> method, ElementLimits limits) {
        this.limits = limits;
        empty = (Message)
                Objects.requireNonNull(((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype());
        schema = (ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor());
        // this service rejects what it does not know, because a copy must be complete
        keepsUnknownFields = FollowGrpc.SERVICE_NAME.equals(method.getServiceName());
        parser = keepsUnknownFields
                ? empty.getParserForType()
                : DiscardUnknownFieldsParser.wrap(empty.getParserForType());
    }

    @Override
    public InputStream stream(Result request) {
        throw new UnsupportedOperationException("a server sends no requests");
    }

    @Override
    public Result parse(InputStream stream) {
        try {
            if (stream instanceof KnownLength) {
                int size = stream.available();
                byte[] bytes = buffer(size);
                return parse(bytes, stream.readNBytes(bytes, 0, size));
            }
            byte[] bytes = stream.readAllBytes(); // gRPC ends a compressed message at the limit for its size
            return parse(bytes, bytes.length);
        } catch (IOException malformed) {
            return cannotParse(String.valueOf(malformed.getMessage()));
        } catch (StatusRuntimeException tooLarge) {
            return cannotParse(String.valueOf(tooLarge.getStatus().getDescription()));
        }
    }

    private static Rejected cannotParse(String reason) {
        return new Rejected(Status.INVALID_ARGUMENT.withDescription("cannot parse the request: " + reason));
    }

    private static byte[] buffer(int size) {
        byte[] bytes = BUFFER.get().get();
        if (bytes == null || bytes.length < size) {
            bytes = new byte[size];
            BUFFER.set(new WeakReference<>(bytes));
        }
        return bytes;
    }

    private Result parse(byte[] bytes, int size) throws IOException {
        long memory = size;
        if (size > SHORT_BYTES) {
            ElementLimits.Count elements = limits.count(empty);
            try {
                scan(input(bytes, size), schema.getMethodDescriptor().getInputType(), 0, elements);
            } catch (StatusRuntimeException tooMany) {
                return new Rejected(tooMany.getStatus());
            }
            memory += elements.bytes();
        }
        CodedInputStream in = input(bytes, size);
        Message request = parser.parseFrom(in);
        in.checkLastTagWas(0);
        return new Parsed(request, memory);
    }

    private static CodedInputStream input(byte[] bytes, int size) {
        CodedInputStream in = CodedInputStream.newInstance(bytes, 0, size);
        in.setRecursionLimit(MAX_DEPTH);
        return in;
    }

    private void scan(CodedInputStream in, Descriptor type, int depth, ElementLimits.Count elements)
            throws IOException {
        if (depth > MAX_DEPTH) {
            throw new InvalidProtocolBufferException("it has more than " + MAX_DEPTH + " levels of nesting");
        }
        while (!in.isAtEnd()) {
            int tag = in.readTag();
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field != null && wireType == field.getLiteType().getWireType()) {
                elements.add(field.isRepeated() ? 1 : 0);
                if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                    int outer = in.pushLimit(in.readRawVarint32());
                    scan(in, field.getMessageType(), depth + 1, elements);
                    in.popLimit(outer);
                } else {
                    in.skipField(tag);
                }
            } else if (field != null && field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                scanPacked(in, elements);
            } else {
                skipUnknown(in, tag, elements);
            }
        }
    }

    /** All packed lists of requests consist of varints. */
    private static void scanPacked(CodedInputStream in, ElementLimits.Count elements) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        while (!in.isAtEnd()) {
            elements.add(1);
            in.readRawVarint64();
        }
        in.popLimit(outer);
    }

    /** If the field is kept, each of its bytes counts, because it may be a group of further fields. */
    private void skipUnknown(CodedInputStream in, int tag, ElementLimits.Count elements) throws IOException {
        int start = in.getTotalBytesRead();
        in.skipField(tag);
        if (keepsUnknownFields) {
            elements.add(1 + in.getTotalBytesRead() - start);
        }
    }
}
