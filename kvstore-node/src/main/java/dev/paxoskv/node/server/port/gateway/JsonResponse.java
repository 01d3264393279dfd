package dev.paxoskv.node.server.port.gateway;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;

/**
 * The JSON of one response message, in pieces. A large message waits for its client as with gRPC: serialized, and outside the heap.
 * So it takes the memory that the limits count for it, while its objects or its JSON can take several times as much.
 *
 * @param length the bytes of all pieces
 * @param serialized what the pieces are made from
 */
record JsonResponse(long length, Iterator<byte[]> pieces, ByteBuf serialized) {
    private static final int MAX_HEAP_BYTES = 4 << 10;

    static JsonResponse of(byte[] json) {
        return new JsonResponse(json.length, List.of(json).iterator(), Unpooled.EMPTY_BUFFER);
    }

    /** Returns a response that the caller must {@link #release}. */
    static JsonResponse of(Message message, boolean inStream, ByteBufAllocator allocator) {
        int size = message.getSerializedSize();
        if (size <= MAX_HEAP_BYTES) {
            return measured(message.getDescriptorForType(), Unpooled.wrappedBuffer(message.toByteArray()), inStream);
        }
        ByteBuf serialized = allocator.directBuffer(size, size);
        try {
            message.writeTo(new ByteBufOutputStream(serialized));
            return measured(message.getDescriptorForType(), serialized, inStream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            serialized.release();
        }
    }

    /** A message of several pieces is converted twice, because its length is sent first. */
    private static JsonResponse measured(Descriptor type, ByteBuf serialized, boolean inStream) {
        JsonTranscoder trial = new JsonTranscoder(type, input(serialized), inStream);
        byte[] first = trial.next();
        if (!trial.hasNext()) {
            return of(first);
        }
        long length = first.length;
        while (trial.hasNext()) {
            length += trial.next().length;
        }
        return new JsonResponse(length, new JsonTranscoder(type, input(serialized), inStream), serialized.retain());
    }

    private static CodedInputStream input(ByteBuf bytes) {
        return bytes.hasArray()
                ? CodedInputStream.newInstance(bytes.array(), bytes.arrayOffset(), bytes.readableBytes())
                : CodedInputStream.newInstance(new ByteBufInputStream(bytes.duplicate()));
    }

    void release() {
        serialized.release();
    }
}
