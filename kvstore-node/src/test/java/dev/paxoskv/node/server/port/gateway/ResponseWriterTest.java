package dev.paxoskv.node.server.port.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KeyValue;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResponseWriterTest {
    private static final KeyValue THREE_PIECES = KeyValue.newBuilder()
            .setValue(ByteString.copyFrom(new byte[2 * JsonTranscoder.PIECE_BYTES]))
            .build();

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> events = new ArrayList<>();
    private boolean clientReads;

    private ResponseWriter sending(boolean streams) {
        channel.config().setAllocator(allocator);
        ResponseWriter writer =
                new ResponseWriter(new HttpAnswer(channel, new Client()), streams, () -> events.add("ready"));
        writer.send(THREE_PIECES);
        channel.runPendingTasks();
        return writer;
    }

    private void assertEvents(String... expected) {
        channel.runPendingTasks();
        assertThat(events).containsExactly(expected);
        events.clear();
    }

    @AfterEach
    void allMemoryIsReleased() {
        assertThat(allocator.metric().usedDirectMemory()).isZero();
    }

    @Test
    void aCallIsCompleteWhenItsClientHasTakenTheLastPiece() {
        ResponseWriter writer = sending(false);
        writer.close(Status.OK, () -> events.add("complete"));
        assertEvents("200", "piece");
        clientReads = true;
        writer.resume();
        assertEvents("piece", "last", "complete");
    }

    @Test
    void aStreamIsReadyWhenNoMessageWaits() {
        ResponseWriter writer = sending(true);
        assertEvents("200", "piece");
        clientReads = true;
        assertThat(writer.isReady()).isFalse();
        writer.resume();
        assertEvents("piece", "piece", "ready");
    }

    @Test
    void aCallEndsWhenItsClientIsGone() {
        ResponseWriter writer = sending(true);
        writer.close(Status.UNAVAILABLE, () -> events.add("complete"));
        assertEvents("200", "piece");
        writer.discard();
        writer.send(THREE_PIECES);
        assertEvents("complete");
    }

    @Test
    void anErrorReplacesTheOnlyMessage() {
        sending(false).close(Status.DEADLINE_EXCEEDED, () -> {});
        assertEvents("504", "last");
    }

    private final class Client implements HttpAnswer.Output {
        @Override
        public void writeHead(HttpResponse head) {
            events.add(Integer.toString(head.status().code()));
        }

        @Override
        public void write(ByteBuf part, boolean isLast) {
            part.release();
            events.add(isLast ? "last" : "piece");
        }

        @Override
        public boolean isWritable() {
            return clientReads;
        }

        @Override
        public void abort() {
            events.add("abort");
        }
    }
}
