package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.peer.v1.SnapshotFrame;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Reads a {@link SnapshotFrame} from gRPC's buffers into a reused array, and returns its frame as a slice. The generated parser
 * would copy each frame three times, and the native executable maps new memory for each array of that size. There are only as
 * many arrays as frames were in use at once. Thread-safe.
 */
final class FrameMarshaller implements MethodDescriptor.Marshaller<ByteBuffer> {
    /** Takes a full frame whose last value has up to 128 KiB. A larger message gets an array of its own. */
    static final int REUSED_BYTES = 384 << 10;

    private final Queue<byte[]> spares = new ConcurrentLinkedQueue<>();

    @Override
    public InputStream stream(ByteBuffer frame) {
        return SnapshotFrame.newBuilder()
                .setFrame(ByteString.copyFrom(frame.duplicate()))
                .build()
                .toByteString()
                .newInput();
    }

    @Override
    public ByteBuffer parse(InputStream message) {
        try {
            if (message instanceof KnownLength) {
                int length = message.available();
                byte[] array = arrayFor(length);
                return frameIn(array, message.readNBytes(array, 0, length));
            }
            byte[] array = message.readAllBytes();
            return frameIn(array, array.length);
        } catch (IOException malformed) {
            throw Status.INTERNAL
                    .withDescription("a malformed frame of a snapshot")
                    .withCause(malformed)
                    .asRuntimeException();
        }
    }

    private byte[] arrayFor(int length) {
        byte[] spare = length <= REUSED_BYTES ? spares.poll() : null;
        return spare == null ? new byte[Math.max(length, REUSED_BYTES)] : spare;
    }

    private static ByteBuffer frameIn(byte[] message, int length) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(message, 0, length);
        ByteBuffer frame = ByteBuffer.wrap(message, 0, 0);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == SnapshotFrame.FRAME_FIELD_NUMBER
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int size = in.readRawVarint32();
                in.skipRawBytes(size);
                frame = ByteBuffer.wrap(message, in.getTotalBytesRead() - size, size);
            } else {
                in.skipField(tag);
            }
        }
        return frame;
    }

    /** Takes back the array of a parsed frame that nobody reads any more. */
    @SuppressWarnings("ByteBufferBackingArray") // the whole array
    void recycle(ByteBuffer frame) {
        if (frame.array().length == REUSED_BYTES) {
            spares.add(frame.array());
        }
    }
}
