package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.paxoskv.peer.v1.SnapshotFrame;
import io.grpc.KnownLength;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings({"ByteBufferBackingArray", "ReferenceEquality"}) // it compares the identity of whole arrays
class FrameMarshallerTest {
    private final FrameMarshaller marshaller = new FrameMarshaller();

    private static SnapshotFrame.Builder message(int bytes) {
        byte[] frame = new byte[bytes];
        new Random(bytes).nextBytes(frame);
        return SnapshotFrame.newBuilder().setFrame(ByteString.copyFrom(frame));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4096, 300_000, 1_000_000})
    void readsWhatProtobufWritesAndSkipsTheFieldsOfLaterVersions(int bytes) {
        UnknownFieldSet.Field later = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8("later"))
                .build();
        SnapshotFrame sent = message(bytes)
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(2, later).build())
                .build();
        ByteBuffer frame = sent.getFrame().asReadOnlyByteBuffer();

        assertThat(marshaller.parse(new Received(sent.toByteString()))).isEqualTo(frame);
        assertThat(marshaller.parse(marshaller.stream(frame))).isEqualTo(frame);
    }

    @Test
    void reusesAnArrayOnlyAfterItIsRecycled() {
        ByteBuffer first = parse(300_000);
        ByteBuffer second = parse(200_000);
        assertThat(first).isEqualTo(message(300_000).getFrame().asReadOnlyByteBuffer());

        marshaller.recycle(first);
        ByteBuffer third = parse(100);
        assertThat(third.array()).isSameAs(first.array());
        assertThat(third).isEqualTo(message(100).getFrame().asReadOnlyByteBuffer());
        assertThat(second).isEqualTo(message(200_000).getFrame().asReadOnlyByteBuffer());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void keepsNoLargerArray(int excess, boolean reused) {
        int bytes = FrameMarshaller.REUSED_BYTES - 4 + excess; // the tag and the length take the rest
        ByteBuffer first = parse(bytes);
        marshaller.recycle(first);

        assertThat(parse(100).array() == first.array()).isEqualTo(reused);
    }

    private ByteBuffer parse(int bytes) {
        return marshaller.parse(new Received(message(bytes).build().toByteString()));
    }

    /** The array still has the rest of an equal message. */
    @Test
    void rejectsATruncatedMessage() {
        ByteString whole = message(10_000).build().toByteString();
        marshaller.recycle(parse(10_000));

        assertThatThrownBy(() -> marshaller.parse(new Received(whole.substring(0, whole.size() - 1))))
                .isInstanceOf(StatusRuntimeException.class);
    }

    /** A message as gRPC passes it if it is not compressed. */
    private static final class Received extends ByteArrayInputStream implements KnownLength {
        Received(ByteString message) {
            super(message.toByteArray());
        }
    }
}
