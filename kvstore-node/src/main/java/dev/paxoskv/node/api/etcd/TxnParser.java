package dev.paxoskv.node.api.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;

/** Decodes transactions, except those that would be rejected afterwards: decoding a flood can take all the time of a node. */
final class TxnParser implements PrototypeMarshaller<TxnRequest> {
    /**
     * Accepts as many levels of nested transactions as the limit of operations allows, in order to reject them with etcd's
     * error.
     */
    private static final int LEVELS_OF_MESSAGES = 300;

    private static final Marshaller<TxnRequest> DEEP =
            ProtoUtils.marshallerWithRecursionLimit(TxnRequest.getDefaultInstance(), LEVELS_OF_MESSAGES);

    private static final TxnRequest SKIPPED = TxnRequest.newBuilder().build();

    private final BooleanSupplier rejectsPuts;

    /** @param rejectsPuts whether the client of the current call has no room for a write */
    TxnParser(BooleanSupplier rejectsPuts) {
        this.rejectsPuts = rejectsPuts;
    }

    /** Whether this stands for a request that was not decoded, and must be rejected. */
    @SuppressWarnings("ReferenceEquality") // a client can send an equal one
    static boolean isSkipped(TxnRequest request) {
        return request == SKIPPED;
    }

    @Override
    public TxnRequest parse(InputStream stream) {
        if (!rejectsPuts.getAsBoolean()) {
            return DEEP.parse(stream);
        }
        try {
            byte[] message =
                    stream instanceof KnownLength ? stream.readNBytes(stream.available()) : stream.readAllBytes();
            return hasPut(message) ? SKIPPED : DEEP.parse(new ByteArrayInputStream(message));
        } catch (IOException malformed) {
            throw Status.INTERNAL.withCause(malformed).asRuntimeException();
        }
    }

    /** A transaction with a put is neither a read nor the release of a lock, which have other lanes. */
    private static boolean hasPut(byte[] message) throws IOException {
        CodedInputStream fields = CodedInputStream.newInstance(message);
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
            if (!isMessage(tag, TxnRequest.SUCCESS_FIELD_NUMBER)) {
                fields.skipField(tag);
            } else if (isMessage(fields.readBytes().newCodedInput().readTag(), RequestOp.REQUEST_PUT_FIELD_NUMBER)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMessage(int tag, int field) {
        return WireFormat.getTagFieldNumber(tag) == field
                && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    @Override
    public InputStream stream(TxnRequest request) {
        return DEEP.stream(request);
    }

    @Override
    public TxnRequest getMessagePrototype() {
        return TxnRequest.getDefaultInstance();
    }

    @Override
    public Class<TxnRequest> getMessageClass() {
        return TxnRequest.class;
    }
}
