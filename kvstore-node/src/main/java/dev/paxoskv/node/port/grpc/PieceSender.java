package dev.paxoskv.node.port.grpc;

import dev.paxoskv.node.api.etcd.PiecewiseMessage;
import dev.paxoskv.node.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Sends a {@link PiecewiseMessage} as fast as its client reads. Two arrays take turns: one is filled while the other is sent. Runs on
 * the event loop, which serves its other calls between two pieces.
 */
final class PieceSender {
    /** The source of a message delays compaction. So after this time, the rest goes into the memory that the answer has reserved. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Netty would round the size of a whole piece up by a quarter. */
    private static final int BUFFER_BYTES = 64 << 10;

    private static final int PREFIX_BYTES = 5;
    private static final byte[] NO_ARRAY = {};

    private final PiecewiseMessage message;
    private final Output output;
    private final Channel channel;
    private final Scope scope;
    private final Queue<byte[]> free = new ArrayDeque<>(List.of(NO_ARRAY, NO_ARRAY));
    private int missing;
    private boolean isReading;
    private boolean buffers;

    /** The body of a response. */
    interface Output {
        boolean hasHeaders();

        /** Queues bytes until the channel is flushed. The result completes when the socket has taken them. */
        ChannelFuture write(ByteBuf data);
    }

    /** Creates a sender that stops when the scope ends. */
    PieceSender(PiecewiseMessage message, Output output, Channel channel, Scope scope) {
        this.message = message;
        this.output = output;
        this.channel = channel;
        this.scope = scope;
        missing = message.size();
    }

    void start() {
        if (!output.hasHeaders()) { // they are in gRPC's queue
            afterOthers(this::start);
            return;
        }
        scope.onEnd(free::clear);
        scope.schedule(channel.eventLoop(), PATIENCE, () -> {
            buffers = true;
            reuse(NO_ARRAY);
        });
        var _ = output.write(
                Unpooled.buffer(PREFIX_BYTES, PREFIX_BYTES).writeByte(0).writeInt(missing));
        read();
    }

    /** Unlike a task, a timer waits until the event loop has polled its sockets. Any thread. */
    private void afterOthers(Runnable step) {
        var _ = channel.eventLoop().schedule(() -> run(step), 0, TimeUnit.NANOSECONDS);
    }

    private void run(Runnable step) {
        try {
            if (!scope.hasEnded()) {
                step.run();
            }
        } catch (RuntimeException | OutOfMemoryError failure) {
            fail(failure);
        }
    }

    private void read() {
        if (isReading || missing == 0 || free.isEmpty()) {
            return;
        }
        isReading = true;
        var _ = message.next(free.remove())
                .whenComplete(
                        (piece, failure) -> afterOthers(failure == null ? () -> send(piece) : () -> fail(failure)));
    }

    @SuppressWarnings("ByteBufferBackingArray") // a piece starts with its array
    private void send(ByteBuffer piece) {
        byte[] array = piece.array();
        int bytes = piece.limit();
        if (bytes == 0 || bytes > missing) {
            throw new IllegalStateException("a piece has " + bytes + " bytes, and its message lacks " + missing);
        }
        missing -= bytes;
        isReading = false;
        if (buffers) {
            for (int at = 0; at < bytes; at += BUFFER_BYTES) {
                int length = Math.min(BUFFER_BYTES, bytes - at);
                var _ = output.write(channel.alloc().ioBuffer(length).writeBytes(array, at, length));
            }
            free.add(array);
        } else {
            var _ = output.write(Unpooled.wrappedBuffer(array).slice(0, bytes)).addListener(written -> {
                if (written.isSuccess()) {
                    reuse(array);
                }
            });
        }
        read();
        channel.flush();
        if (missing == 0) {
            scope.end();
            message.taken().complete(null);
        }
    }

    private void reuse(byte[] array) {
        run(() -> {
            free.add(array);
            read();
        });
    }

    private void fail(Throwable failure) {
        scope.end();
        message.taken().completeExceptionally(failure);
    }
}
