package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Lets a large request over HTTP/2 arrive only when it has a reservation, on both ports and for all protocols.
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

    /** The window of a stream that holds the largest usual request. */
    static final int LARGEST_WINDOW = 2 << 20;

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
    private final Pings pings;
    private final ReceiveWindow window;
    private int addedWindow;
    private int current;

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
        pings = new Pings(connection, http2);
        window = new ReceiveWindow(System.nanoTime());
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
            stream.setProperty(
                    key, new InboundStream(this, connection, http2, stream, bounds, !refills && !isGrpc(contentType)));
            turns.called();
            limits.called(isGrpc(contentType));
        }
    }

    /** Says that the request of a stream is executed only at the end of the stream, so its reservation lasts until then. */
    public void expectOneMessage(int id) {
        InboundStream stream = find(id);
        if (stream != null) {
            stream.hasOneMessage = true;
        }
    }

    /** A scope that ends when the last byte of a stream has been sent; null if that has happened. */
    public @Nullable Scope scopeOf(int id) {
        InboundStream arrival = find(id);
        return arrival == null ? null : arrival.scope();
    }

    int current() {
        return current;
    }

    Pings pings() {
        return pings;
    }

    @Nullable InboundStream find(int id) {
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
        current = id;

        if (find(id) == null) {
            if (isCompressed(headers.get(GRPC_ENCODING))
                    || isCompressed(headers.get(HttpHeaderNames.CONTENT_ENCODING))) {
                turns.inflates();
            }
            begin(id, headers.get(HttpHeaderNames.CONTENT_TYPE), headers.get(HttpHeaderNames.CONTENT_LENGTH));
        }
        InboundStream ending = isLast ? find(id) : null;
        if (ending != null) {
            ending.completes(context);
        }
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, isLast);
        if (ending != null) {
            ending.endMessage();
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        current = id;
        int bytes = data.readableBytes();
        connection.arrivals().received(bytes);
        InboundStream stream = find(id);
        if (stream == null) {
            return super.onDataRead(context, id, data, padding, isLast);
        }
        boolean isComplete = stream.bounds.advance(data) || isLast;
        if (window.received(bytes, System.nanoTime())) {
            tuneWindows(stream);
        }
        if (isComplete) {
            turns.arrived(!stream.hasLargeMessage() && bytes <= SMALL);
            stream.completes(context);
        } else if (stream.keeps(context, data)) {
            return padding;
        }
        stream.passes(bytes);
        int consumed = super.onDataRead(context, id, data, padding, isLast);
        if (isLast || (isComplete && !stream.hasOneMessage)) {
            stream.endMessage();
        }
        return consumed;
    }

    /** A client is pinged until one short round trip shows that it is near. */
    private void tuneWindows(InboundStream sending) {
        boolean isDistant = pings.roundTrip() >= ReceiveWindow.DISTANT_NANOS;
        if (isDistant || pings.roundTrip() == 0) {
            pings.send();
        }
        if (isDistant && sending.bounds.expected() > FIRST_WINDOW / 2) {
            limits.widenFirstWindow();
        }

        int wanted = window.bytes(
                pings.roundTrip(), sending.bounds.missing(), memory.requests().spareOfEach());
        if (wanted != addedWindow) {
            widen(http2.connection().connectionStream(), wanted - addedWindow);
            addedWindow = wanted;
        }
    }

    /** A smaller first window also shrinks the windows of open streams, and Netty would not refill them. */
    @Override
    public void onSettingsAckRead(ChannelHandlerContext context) throws Http2Exception {
        if (flow.initialWindowSize() < FIRST_WINDOW) {
            var _ = http2.connection().forEachActiveStream(stream -> {
                InboundStream arrival = stream.getProperty(key);
                if (arrival != null && !arrival.waits()) {
                    arrival.openWindow();
                    widen(stream, 0);
                }
                return true;
            });
        }
        limits.confirmed();
        super.onSettingsAckRead(context);
    }

    @Override
    public void onPingAckRead(ChannelHandlerContext context, long data) throws Http2Exception {
        if (data == Pings.DATA) {
            pings.onAnswer();
        } else {
            super.onPingAckRead(context, data);
        }
    }

    void widen(Http2Stream stream, int bytes) {
        try {
            flow.incrementWindowSize(stream, bytes);
        } catch (Http2Exception overflow) {
            channel.pipeline().fireExceptionCaught(overflow);
        }
    }

    /** Passes on bytes that were kept. */
    void deliver(ChannelHandlerContext context, Http2Stream stream, ByteBuf kept) throws Http2Exception {
        flow.consumeBytes(stream, listener.onDataRead(context, stream.id(), kept, 0, false));
    }

    /** Keeps the window of the connection open beside bytes that are not consumed, or with a negative number ends that. */
    void lend(int kept) {
        if (!refills && kept != 0 && channel.isActive()) { // Netty refills a window when half of it is consumed
            widen(http2.connection().connectionStream(), 2 * kept);
        }
    }

    /** A stream has kept more bytes. */
    void delayed() {
        limits.lower(false, true);
        if (limits.lacksFirstWindows()) {
            turns.end();
        }
    }

    /** Ends a stream and drops its unsent bytes. For its call, this looks as if the client had canceled it. */
    public void reset(int id, Http2Error reason) {
        ChannelHandlerContext context = connection.http2();
        if (context != null && find(id) != null) {
            try {
                listener.onRstStreamRead(context, id, Http2Error.CANCEL.code());
                var _ = http2.resetStream(context, id, reason.code(), context.newPromise());
                Http2Stream stream = http2.connection().stream(id);
                if (stream != null) {
                    stream.close(); // Netty would wait until the socket has taken the frame
                }
            } catch (Http2Exception failure) {
                http2.onError(context, false, failure);
            }
            channel.flush();
        }
    }

    private final class Ends extends Http2ConnectionAdapter {
        @Override
        public void onStreamClosed(Http2Stream stream) {
            InboundStream arrival = stream.removeProperty(key);
            if (arrival != null) {
                arrival.closed();
            }
        }
    }
}
