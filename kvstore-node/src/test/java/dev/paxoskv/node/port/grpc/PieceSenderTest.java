package dev.paxoskv.node.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.etcd.PiecewiseMessage;
import dev.paxoskv.node.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test is both the message, whose pieces are the bytes 1 to 6, and the client. */
class PieceSenderTest implements PiecewiseMessage, PieceSender.Output {
    private static final String FRAMED = "0000000006010203040506";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Scope scope = new Scope();
    private final CompletableFuture<@Nullable Void> taken = new CompletableFuture<>();
    private final Queue<Runnable> unread = new ArrayDeque<>();
    private final StringBuilder received = new StringBuilder();
    private int pieces;
    private int arrays;

    @Override
    public int size() {
        return 6;
    }

    @Override
    public CompletableFuture<ByteBuffer> next(byte[] reused) {
        arrays += reused.length == 0 ? 1 : 0;
        pieces++;
        return CompletableFuture.completedFuture(
                ByteBuffer.wrap(reused.length == 0 ? new byte[1] : reused).put(0, (byte) pieces));
    }

    @Override
    public CompletableFuture<@Nullable Void> taken() {
        return taken;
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
        new PieceSender(this, this, channel, scope).start();
        pass(0);
    }

    private void pass(long nanos) {
        channel.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
    }

    private String readAll() {
        while (!unread.isEmpty()) {
            unread.remove().run();
            pass(0);
        }
        return received.toString();
    }

    @Test
    void twoArraysServeAClientThatReadsInTime() {
        pass(PieceSender.PATIENCE.toNanos() - 1);
        assertThat(pieces).isEqualTo(2);
        assertThat(readAll()).isEqualTo(FRAMED);
        assertThat(arrays).isEqualTo(2);
        assertThat(taken).isCompleted();
    }

    @Test
    void theRestIsBufferedForASlowClient() {
        pass(PieceSender.PATIENCE.toNanos());
        assertThat(taken).isCompleted();
        assertThat(readAll()).isEqualTo(FRAMED);
    }

    @Test
    void nothingIsReadAfterTheEndOfTheStream() {
        scope.end();
        pass(PieceSender.PATIENCE.toNanos());
        assertThat(readAll()).isEqualTo("00000000060102");
        assertThat(pieces).isEqualTo(2);
    }
}
