package dev.paxoskv.node.admission;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Lets a large request over HTTP/2 arrive only when it has {@link Room}, on both ports and for all protocols.
 *
 * <p>It gets the decoded frames before gRPC or Vert.x. Without room, it keeps the first window of a stream and does not consume it,
 * so flow control stops this stream and no other. A request that arrives completely all the same is passed on, because its wait
 * would save nothing. So is one whose first window has no memory: its protocol then rejects it.
 *
 * <p>Runs on the event loop of the connection.
 */
public final class Http2Intake extends Http2FrameListenerDecorator {
    /** What a client may send on a new stream. It may assume this much before it has the settings. */
    public static final int FIRST_WINDOW = 65_535;

    /** Smaller requests need no room, because the number of calls limits their memory. */
    static final int SMALL = 1 << 10;

    private static final int LARGEST_WINDOW = 1 << 20;

    /** Differs from the data of the pings of gRPC and Vert.x. */
    private static final long PING = 0x726f6f6dL;

    /** What a client can still send after its streams have got a smaller first window. */
    private static final int CONNECTION_WINDOW = MemoryPlan.ofProcess().scaled(512 << 10);

    private static final AsciiString GRPC = AsciiString.cached("application/grpc");

    private static final AsciiString GRPC_ENCODING = AsciiString.cached("grpc-encoding");

    private final Channel channel;
    private final ClientConnection connection;
    private final Http2ConnectionHandler http2;
    private final Http2LocalFlowController flow;
    private final Http2Connection.PropertyKey key;
    private final MemoryLimits memory;
    private final boolean refills;
    private final ReadTurns turns;
    private final StreamLimits limits;
    private boolean hasBegun;
    private Runnable afterPing = () -> {};

    /**
     * Takes the place of the listener of a connection. {@link #turns()} must then precede its handler.
     *
     * @param refills whether the library returns bytes to the window of the connection before they are consumed, as gRPC does
     */
    public Http2Intake(Channel channel, Http2ConnectionHandler http2, MemoryLimits memory, boolean refills) {
        super(http2.decoder().frameListener());
        this.channel = channel;
        this.http2 = http2;
        this.memory = memory;
        this.refills = refills;
        connection = ClientConnection.of(channel);
        flow = http2.decoder().flowController();
        key = http2.connection().newKey();
        limits = new StreamLimits(connection, http2, memory);
        turns = new ReadTurns(connection, limits::slowsDown);
        http2.connection().addListener(new Ends());
        http2.decoder().frameListener(this);
        connection.speaksHttp2(this);
    }

    public static boolean isGrpc(@Nullable CharSequence contentType) {
        return contentType != null
                && (GRPC.contentEquals(contentType) || GRPC.regionMatches(true, 0, contentType, 0, GRPC.length()));
    }

    private static boolean isCompressed(@Nullable CharSequence encoding) {
        return encoding != null && !HttpHeaderValues.IDENTITY.contentEquals(encoding);
    }

    public ChannelHandler turns() {
        return turns;
    }

    boolean isUpgrading() {
        return turns.isUpgrading();
    }

    MemoryLimits memory() {
        return memory;
    }

    StreamLimits limits() {
        return limits;
    }

    /** Follows a stream whose headers have arrived. */
    public void begin(int id, @Nullable CharSequence contentType, @Nullable CharSequence contentLength) {
        Http2Stream stream = http2.connection().stream(id);
        if (stream != null) {
            MessageBounds bounds = new MessageBounds(isGrpc(contentType), ArrivingBody.announced(contentLength));
            stream.setProperty(key, new Arrival(stream, bounds));
            turns.called();
            limits.called(isGrpc(contentType));
        }
    }

    /** A scope that ends when the last byte of a stream has been sent; null if that has happened. */
    public @Nullable Scope scopeOf(int id) {
        Arrival arrival = find(id);
        return arrival == null ? null : arrival.scope();
    }

    private @Nullable Arrival find(int id) {
        Http2Stream stream = http2.connection().stream(id);
        return stream == null ? null : stream.getProperty(key);
    }

    /** Netty passes on all headers with a priority, and trailers too. */
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean isLast)
            throws Http2Exception {
        if (refills && !hasBegun) {
            hasBegun = true;
            widen(http2.connection().connectionStream(), CONNECTION_WINDOW);
        }
        if (find(id) == null) {
            if (isCompressed(headers.get(GRPC_ENCODING))
                    || isCompressed(headers.get(HttpHeaderNames.CONTENT_ENCODING))) {
                turns.inflates();
            }
            begin(id, headers.get(HttpHeaderNames.CONTENT_TYPE), headers.get(HttpHeaderNames.CONTENT_LENGTH));
        }
        Arrival arrival = isLast ? find(id) : null;
        if (arrival != null) {
            arrival.ended(context);
        }
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, isLast);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        connection.arrivals().received(data.readableBytes());
        Arrival arrival = find(id);
        return arrival != null && arrival.keeps(context, data, isLast)
                ? padding
                : super.onDataRead(context, id, data, padding, isLast);
    }

    /** A smaller first window also shrinks the windows of open streams, and Netty would not refill them. */
    @Override
    public void onSettingsAckRead(ChannelHandlerContext context) throws Http2Exception {
        if (flow.initialWindowSize() < FIRST_WINDOW) {
            var _ = http2.connection().forEachActiveStream(stream -> {
                Arrival arrival = stream.getProperty(key);
                if (arrival != null && arrival.kept == null) {
                    arrival.openWindow();
                    widen(stream, 0);
                }
                return true;
            });
        }
        limits.confirmed();
        super.onSettingsAckRead(context);
    }

    /** Runs a task when the client has answered. One at a time. */
    void ping(Runnable answered) {
        ChannelHandlerContext context = connection.http2();
        if (context != null) {
            afterPing = answered;
            var _ = http2.encoder().writePing(context, false, PING, context.newPromise());
            context.flush();
        }
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
        if (data == PING) {
            connection.later(afterPing);
            afterPing = () -> {};
        } else {
            super.onPingAckRead(context, data);
        }
    }

    private void widen(Http2Stream stream, int bytes) {
        try {
            flow.incrementWindowSize(stream, bytes);
        } catch (Http2Exception overflow) {
            channel.pipeline().fireExceptionCaught(overflow);
        }
    }

    /** The receiving side of a stream. */
    private final class Arrival {
        private final Http2Stream stream;
        private final MessageBounds bounds;
        private @Nullable Scope scope;

        /** Owns the room of the current message, if that is large. */
        private @Nullable Scope message;

        /** Null unless the message waits. */
        private @Nullable ByteBuf kept;

        private int window;
        private int lent;

        Arrival(Http2Stream stream, MessageBounds bounds) {
            this.stream = stream;
            this.bounds = bounds;
        }

        Scope scope() {
            if (scope == null) {
                scope = connection.scope().child();
            }
            return scope;
        }

        boolean keeps(ChannelHandlerContext context, ByteBuf data, boolean isLast) throws Http2Exception {
            if (bounds.advance(data) || isLast) {
                turns.arrived(message == null && data.readableBytes() <= SMALL);
                ended(context);
                return false;
            }
            if (message == null && bounds.expected() > SMALL && stream.state().localSideOpen()) {
                reserve(context);
            }
            if (kept != null && !scope().takeBytes(memory.requests(), data.readableBytes())) {
                passOn(context);
                openWindow();
            }
            if (kept == null) {
                return false;
            }
            kept.writeBytes(data, data.readerIndex(), data.readableBytes());
            if (!refills && 2 * kept.readableBytes() > lent) { // Netty refills a window when half of it is consumed
                widen(http2.connection().connectionStream(), 2 * kept.readableBytes() - lent);
                lent = 2 * kept.readableBytes();
            }
            limits.lower(false, memory.requests().used() > memory.requests().limit() / 4);
            if (limits.lacksFirstWindows()) {
                turns.end();
            }
            return true;
        }

        private void reserve(ChannelHandlerContext context) {
            Scope own = scope().child();
            message = own;
            Scope delay = connection.arrivals().reserve(memory.room(), own, bounds.expected());
            if (delay.hasEnded()) {
                openWindow();
                return;
            }
            kept = Unpooled.buffer();
            delay.onEnd(() -> {
                if (!own.hasEnded() && stream.state().remoteSideOpen() && !stream.isResetSent()) {
                    resume(context);
                }
            });
        }

        private void resume(ChannelHandlerContext context) {
            try {
                openWindow();
                passOn(context);
            } catch (Http2Exception failure) {
                http2.onError(context, false, failure);
            }
            channel.flush();
        }

        /** Lets the rest of a large message come in one round trip. */
        void openWindow() {
            int wanted = Math.clamp(2 * bounds.expected(), 2 * FIRST_WINDOW, LARGEST_WINDOW);
            if (message != null && wanted > window && bounds.missing() > flow.windowSize(stream)) {
                widen(stream, wanted - window);
                window = wanted;
            }
        }

        void ended(ChannelHandlerContext context) throws Http2Exception {

            if (message != null) {
                message.end();
                message = null;
                passOn(context);
            }
        }

        private void passOn(ChannelHandlerContext context) throws Http2Exception {
            ByteBuf first = kept;
            if (first != null) {
                kept = null;
                if (refills) { // otherwise they stand for the window that the connection has borrowed
                    scope().giveBack(memory.requests(), first.readableBytes());
                }
                flow.consumeBytes(stream, listener.onDataRead(context, stream.id(), first, 0, false));
            }
        }

        void closed() {

            kept = null;
            Scope own = scope;
            if (own != null) {
                connection.later(() -> {
                    own.end();
                    if (lent > 0 && channel.isActive()) {
                        widen(http2.connection().connectionStream(), -lent);
                        channel.flush();
                    }
                });
            }
        }
    }

    private final class Ends extends Http2ConnectionAdapter {
        @Override
        public void onStreamClosed(Http2Stream stream) {
            Arrival arrival = stream.removeProperty(key);
            if (arrival != null) {
                arrival.closed();
            }
        }
    }
}
