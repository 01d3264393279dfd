package dev.paxoskv.node.server.port.grpc;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Writes a {@link PiecewiseMessage} to its stream, and is ready for the next piece when the socket has taken the last one. */
final class PieceWriter {
    /** The source of a message delays compaction. So after this time, the rest goes into the memory that the answer has reserved. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Netty would round the size of a whole piece up by a quarter. */
    private static final int BUFFER_BYTES = 64 << 10;

    private static final int PREFIX_BYTES = 5;

    private final Output output;
    private final Channel channel;
    private final Scope scope;
    private final Runnable onReady;
    private volatile boolean isWriting = true;
    private volatile boolean buffers;
    private @Nullable ChannelFuture lastWrite;

    /** The body of a response. */
    interface Output {
        boolean hasHeaders();

        /** Queues bytes until the channel is flushed. The result completes when the socket has taken them. */
        ChannelFuture write(ByteBuf data);
    }

    /** Creates a writer that drops everything when the scope has ended. */
    PieceWriter(Output output, Channel channel, Scope scope, Runnable onReady) {
        this.output = output;
        this.channel = channel;
        this.scope = scope;
        this.onReady = onReady;
    }

    /** Begins the message. On the event loop. */
    void start(PiecewiseMessage.Start start) {
        if (!output.hasHeaders()) { // they are in gRPC's queue
            scope.schedule(channel.eventLoop(), Duration.ZERO, () -> start(start));
            return;
        }
        scope.schedule(channel.eventLoop(), PATIENCE, () -> {
            buffers = true;
            onReady.run();
        });
        queue(Unpooled.buffer(PREFIX_BYTES, PREFIX_BYTES).writeByte(0).writeInt(start.size()));
        queue(Unpooled.wrappedBuffer(start.head()));
        flush();
    }

    boolean isReady() {
        return buffers || !isWriting;
    }

    /** Copies a piece into pooled buffers, and sends them. Any thread. */
    void write(ByteString piece) {
        isWriting = true;
        for (ByteBuffer bytes : piece.asReadOnlyByteBufferList()) {
            for (int at = bytes.position(); at < bytes.limit(); at += BUFFER_BYTES) {
                int length = Math.min(BUFFER_BYTES, bytes.limit() - at);
                ByteBuf copy = channel.alloc().ioBuffer(length).writeBytes(bytes.slice(at, length));
                channel.eventLoop().execute(() -> queue(copy));
            }
        }
        channel.eventLoop().execute(this::flush);
    }

    private void queue(ByteBuf data) {
        if (scope.hasEnded()) {
            data.release();
        } else {
            lastWrite = output.write(data);
        }
    }

    private void flush() {
        if (lastWrite != null) {
            var _ = lastWrite.addListener(written -> {
                if (written.isSuccess() && !scope.hasEnded()) {
                    isWriting = false;
                    onReady.run();
                }
            });
            channel.flush();
        }
    }
}
