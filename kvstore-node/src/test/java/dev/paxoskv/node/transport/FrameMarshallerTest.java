package dev.paxoskv.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.paxoskv.peer.v1.SnapshotFrame;
import io.grpc.StatusRuntimeException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameMarshallerTest {
    private final FrameMarshaller marshaller = new FrameMarshaller();

    private static SnapshotFrame.Builder message(int bytes) {
        byte[] frame = new byte[bytes];
        new Random(bytes).nextBytes(frame);
        return SnapshotFrame.newBuilder().setFrame(ByteString.copyFrom(frame));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4096, 300_000})
    void readsWhatProtobufWritesAndSkipsTheFieldsOfLaterVersions(int bytes) {
        UnknownFieldSet.Field later = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8("later"))
                .build();
        SnapshotFrame sent = message(bytes)
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(2, later).build())
                .build();
        byte[] frame = sent.getFrame().toByteArray();

        assertThat(marshaller.parse(sent.toByteString().newInput())).isEqualTo(frame);
        assertThat(marshaller.parse(marshaller.stream(frame))).isEqualTo(frame);
    }

    @Test
    void rejectsATruncatedMessage() {
        ByteString whole = message(10_000).build().toByteString();

        assertThatThrownBy(() ->
                        marshaller.parse(whole.substring(0, whole.size() - 1).newInput()))
                .isInstanceOf(StatusRuntimeException.class);
    }
}
