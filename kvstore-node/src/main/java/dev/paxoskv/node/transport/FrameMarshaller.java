package dev.paxoskv.node.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.paxoskv.peer.v1.SnapshotFrame;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the frame of a {@link SnapshotFrame} from gRPC's buffers straight into an array. The generated parser and its message
 * would copy each frame three times.
 */
final class FrameMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] frame) {
        return SnapshotFrame.newBuilder()
                .setFrame(ByteString.copyFrom(frame))
                .build()
                .toByteString()
                .newInput();
    }

    @Override
    public byte[] parse(InputStream message) {
        CodedInputStream in = CodedInputStream.newInstance(message);
        byte[] frame = {};
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == SnapshotFrame.FRAME_FIELD_NUMBER
                        && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                    frame = in.readByteArray();
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException malformed) {
            throw Status.INTERNAL
                    .withDescription("a malformed frame of a snapshot")
                    .withCause(malformed)
                    .asRuntimeException();
        }
        return frame;
    }
}
