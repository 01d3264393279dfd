package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;

/** Counts the bytes that wait to be written to an HTTP connection. */
public final class UnreadBytes extends ChannelOutboundHandlerAdapter {
    /** The approximate memory for the objects around the bytes of a message. */
    private static final int OBJECT_BYTES = 512;

    /** Flow control passes less than this to a socket that is full. */
    private static final int BYTES_OF_STREAMS = 256 << 10;

    private final MemoryLimits memory;

    private UnreadBytes(MemoryLimits memory) {
        this.memory = memory;
    }

    /** Counts the bytes that are written to a connection from now on, unless they are counted already. */
    public static void count(Channel connection, MemoryLimits memory) {
        if (connection.pipeline().get(UnreadBytes.class) == null) {
            connection.pipeline().addFirst(new UnreadBytes(memory)); // next to the socket
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!(message instanceof ByteBuf bytes) || isFree(bytes, context.channel())) {
            var _ = context.write(message, promise);
            return;
        }
        ClientConnection connection = ClientConnection.of(context.channel());
        Scope answer = connection
                .callOf(ClientConnection.NO_STREAM, memory)
                .countUnread(connection.scope(), OBJECT_BYTES + bytes.readableBytes());
        if (answer == null) {
            ReferenceCountUtil.release(message);
            promise.tryFailure(new IllegalStateException("too many answers wait for their clients"));
            if (!connection.scope().hasEnded()) { // otherwise this is only the farewell of TLS
                connection.evicted(true);
            }
            connection.close();
        } else {
            var _ = context.write(
                    message, context.newProgressivePromise().addListener(new Progress(connection, answer, promise)));
        }
    }

    /** One write can be a whole answer, so only its progress tells a slow client from one that has stopped. */
    private static final class Progress implements ChannelProgressiveFutureListener {
        private final ClientConnection connection;
        private final Scope answer;
        private final ChannelPromise written;
        private long reported;

        Progress(ClientConnection connection, Scope answer, ChannelPromise written) {
            this.connection = connection;
            this.answer = answer;
            this.written = written;
        }

        @Override
        public void operationProgressed(ChannelProgressiveFuture write, long progress, long total) {
            connection.sent(progress - reported);
            reported = progress;
        }

        @Override
        public void operationComplete(ChannelProgressiveFuture write) {
            answer.end();
            if (write.isSuccess()) {
                written.trySuccess();
            } else {
                written.tryFailure(write.cause());
            }
        }
    }

    /**
     * Small answers are free until the client stops reading. Otherwise it could collect any number of them. With HTTP/2, the calls
     * count their data, so only a pile of other frames counts here.
     */
    private static boolean isFree(ByteBuf bytes, Channel connection) {
        if (ClientConnection.of(connection).intake() != null) {
            return connection.bytesBeforeWritable() < BYTES_OF_STREAMS;
        }
        return connection.isWritable() && !UnreadAnswers.isLarge(bytes.readableBytes());
    }
}
