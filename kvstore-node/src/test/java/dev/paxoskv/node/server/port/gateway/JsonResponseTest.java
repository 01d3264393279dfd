package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.paxoskv.etcd.KeyValue;
import dev.paxoskv.etcd.TxnResponse;
import io.grpc.MethodDescriptor;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class JsonResponseTest {
    private static final JsonFormat.Printer PROTOBUF =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);

    @Test
    void eachResponseHasTheTextThatProtobufPrints() throws IOException {
        RandomMessages messages = new RandomMessages();
        for (MethodDescriptor<?, ?> method : RandomMessages.METHODS) {
            for (Message message : messages.of(method.getResponseMarshaller())) {
                assertThat(read(JsonResponse.of(message, false, allocator))).isEqualTo(PROTOBUF.print(message));
            }
        }
    }

    @Test
    void aLargeMessageWaitsInItsSerializedSize() throws IOException {
        TxnResponse.Builder outer = TxnResponse.newBuilder();
        outer.addResponsesBuilder()
                .getResponseTxnBuilder()
                .addResponsesBuilder()
                .getResponseRangeBuilder()
                .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[200_000])))
                .addAllKvs(Collections.nCopies(
                        5000, KeyValue.newBuilder().setModRevision(1).build()));
        TxnResponse message = outer.build();

        JsonResponse response = JsonResponse.of(message, true, allocator);

        assertThat(allocator.metric().usedDirectMemory()).isEqualTo(message.getSerializedSize());
        assertThat(read(response)).isEqualTo("{\"result\":" + PROTOBUF.print(message) + "}");
    }

    private String read(JsonResponse response) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        response.pieces().forEachRemaining(piece -> {
            assertThat(piece.length).isBetween(1, JsonTranscoder.PIECE_BYTES * 5 / 4);
            all.writeBytes(piece);
        });
        response.release();
        assertThat(response.length()).isEqualTo(all.size());
        assertThat(allocator.metric().usedDirectMemory()).isZero();
        return all.toString(UTF_8);
    }
}
