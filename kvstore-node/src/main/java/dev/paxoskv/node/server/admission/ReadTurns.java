package dev.paxoskv.node.server.admission;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Makes a connection with HTTP/2 take turns with the others of its event loop. One read can have thousands of calls, and Netty
 * repeats the reads of a busy socket before it looks at the other sockets and at the timers. So this handler passes on the bytes in
 * slices, without looking at them, and pauses when they have begun enough calls.
 */
final class ReadTurns extends ChannelDuplexHandler {
    static final int CALLS_IN_TURN = 32;

    private static final int LEAST_SLICE = 2 << 10;
    private static final int LARGEST_SLICE = 64 << 10;

    /** A connection that is slowed down still gets a turn after ten seconds. */
    private static final int STEP_MILLIS = 10;

    private static final int MOST_STEPS = 1000;

    private final ClientConnection connection;
    private final BooleanSupplier slowsDown;

    /** The rest of the last read of the socket, which TLS cuts into several buffers. */
    private final Deque<ByteBuf> waiting = new ArrayDeque<>(1);

    private int slice = LEAST_SLICE;
    private int calls;
    private boolean isPaused;
    private boolean inflates;
    private boolean isUpgrading;

    ReadTurns(ClientConnection connection, BooleanSupplier slowsDown) {
        this.connection = connection;
        this.slowsDown = slowsDown;
    }

    /** Whether the request that has asked for HTTP/2 is still arriving, with HTTP/1.1. */
    boolean isUpgrading() {
        return isUpgrading;
    }

    void end() {
        calls = CALLS_IN_TURN;
    }

    void called() {
        calls++;
    }

    /** A few compressed bytes can become a large request, so such a connection gets short turns. */
    void inflates() {
        inflates = true;
    }

    /** The end of a request that is not small counts too, because a client can send all its headers first. */
    void arrived(boolean isSmall) {
        calls += inflates ? CALLS_IN_TURN : isSmall ? 0 : 1;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        isUpgrading = !(message instanceof ByteBuf);
        if (!(message instanceof ByteBuf bytes)) {
            context.fireChannelRead(message);
            return;
        }
        waiting.add(bytes);
        if (!isPaused && !passOn(context)) {
            isPaused = true;
            context.channel().config().setAutoRead(false);
            awaitTurn(context, 0);
        }
    }

    /** Returns false if the turn is over before the bytes. What has come with the close of the connection is not read. */
    private boolean passOn(ChannelHandlerContext context) {
        while (!waiting.isEmpty() && context.channel().isActive()) {
            if (calls >= CALLS_IN_TURN) {
                return false;
            }
            int before = calls;
            ByteBuf part = waiting.element().readableBytes() > slice
                    ? waiting.element().readRetainedSlice(slice)
                    : waiting.remove();
            long bytes = part.readableBytes();
            context.fireChannelRead(part);
            slice = Math.clamp(
                    Math.min(2L * slice, bytes * CALLS_IN_TURN / Math.max(1, calls - before)),
                    LEAST_SLICE,
                    inflates ? LEAST_SLICE : LARGEST_SLICE);
        }
        return true;
    }

    /** Unlike a task, a timer waits until the event loop has polled its sockets. */
    private void awaitTurn(ChannelHandlerContext context, int step) {
        var _ = context.executor()
                .schedule(() -> resume(context, step), step == 0 ? 0 : STEP_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void resume(ChannelHandlerContext context, int step) {
        if (context.isRemoved()) {
            return;
        }
        if (step < MOST_STEPS && slowsDown.getAsBoolean()) {
            connection.arrivals().delayed();
            awaitTurn(context, step + 1);
            return;
        }
        calls = 0;
        boolean isFinished = passOn(context);
        context.fireChannelReadComplete();
        if (isFinished) {
            isPaused = false;
            context.channel().config().setAutoRead(true);
        } else {
            awaitTurn(context, 0);
        }
    }

    /** The handler for HTTP/2 asks for more after each read. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused && context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    /** HTTP/2 writes data only while the socket and the windows take it, so this shows that the client reads. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            connection.sent(bytes.readableBytes());
        }
        var _ = context.write(message, promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        waiting.forEach(ByteBuf::release);
        waiting.clear();
    }
}
