package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test is both the sender of the bytes 1 to 6, which it sends one by one from the same array, and the client. */
class PieceWriterTest implements PieceWriter.Output {
    private static final String FRAMED = "0000000006010203040506";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Scope scope = new Scope();
    private final PieceWriter writer = new PieceWriter(this, channel, scope, this::send);
    private final Queue<Runnable> unread = new ArrayDeque<>();
    private final StringBuilder received = new StringBuilder();
    private final byte[] array = new byte[1];
    private int pieces = 1;

    private void send() {
        while (pieces < 6 && writer.isReady()) {
            pieces++;
            array[0] = (byte) pieces;
            writer.write(UnsafeByteOperations.unsafeWrap(array));
            array[0] = -1;
        }
    }

    @Override
    public boolean hasHeaders() {
        return true;
    }

    @Override
    public ChannelFuture write(ByteBuf data) {
        ChannelPromise written = channel.newPromise();
        unread.add(() -> {
            received.append(ByteBufUtil.hexDump(data));
            data.release();
            var _ = written.setSuccess();
        });
        return written;
    }

    @BeforeEach
    void start() {
        channel.freezeTime();
        writer.start(new PiecewiseMessage.Start(6, new byte[] {1}));
        pass(0);
    }

    private void pass(long nanos) {
        channel.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
        channel.runPendingTasks(); // those of the timers
    }

    private String readAll() {
        while (!unread.isEmpty()) {
            unread.remove().run();
            pass(0);
        }
        return received.toString();
    }

    @Test
    void aClientThatReadsInTimeGetsOnePieceAfterTheOther() {
        pass(PieceWriter.PATIENCE.toNanos() - 1);
        assertThat(writer.isReady()).isFalse();
        unread.remove().run();
        unread.remove().run();
        pass(0);
        assertThat(pieces).isEqualTo(2);
        assertThat(readAll()).isEqualTo(FRAMED);
    }

    @Test
    void theRestIsBufferedForASlowClient() {
        pass(PieceWriter.PATIENCE.toNanos());
        assertThat(pieces).isEqualTo(6);
        assertThat(readAll()).isEqualTo(FRAMED);
    }

    @Test
    void nothingIsSentAfterTheEndOfTheStream() {
        scope.end();
        writer.write(ByteString.copyFrom(array));
        pass(PieceWriter.PATIENCE.toNanos());
        assertThat(readAll()).isEqualTo("000000000601");
        assertThat(pieces).isEqualTo(1);
    }
}
