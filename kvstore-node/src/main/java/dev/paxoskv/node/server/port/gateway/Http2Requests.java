package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.Http2Intake;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Takes the streams that are not gRPC calls from a connection with HTTP/2, before gRPC sees them. Proxies send both kinds over
 * one connection. gRPC still owns the connection, with its limits for streams, headers, resets and pings.
 *
 * <p>A gRPC call costs one look at its content type. Runs on the event loop of the connection.
 */
final class Http2Requests extends Http2FrameListenerDecorator {

    private final Http2ConnectionHandler http2;
    private final HttpRequests requests;
    private final HttpLimits limits;
    private final Map<Integer, Http2Exchange> open = new HashMap<>();

    /** The bytes of all responses that wait for the client; null before the first request that is not gRPC. */
    private @Nullable AtomicLong unwritten;

    private int newestStream;

    Http2Requests(Http2ConnectionHandler http2, HttpRequests requests, HttpLimits limits) {
        super(http2.decoder().frameListener());
        this.http2 = http2;
        this.requests = requests;
        this.limits = limits;
    }

    /** Netty passes on all headers with a priority, and trailers too. */
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean isLast)
            throws Http2Exception {
        boolean isNew = stream > newestStream;
        newestStream = Math.max(newestStream, stream);
        Http2Exchange known = find(stream);
        if (known != null) {
            known.receive(Unpooled.EMPTY_BUFFER, isLast);
        } else if (isNew && !Http2Intake.isGrpc(headers.get(HttpHeaderNames.CONTENT_TYPE))) {
            add(context, stream).begin(headers, isLast);
        } else {
            super.onHeadersRead(context, stream, headers, dependency, weight, exclusive, padding, isLast);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        Http2Exchange known = find(stream);
        if (known == null) {
            return super.onDataRead(context, stream, data, padding, isLast);
        }
        known.receive(data, isLast);
        return data.readableBytes() + padding;
    }

    private @Nullable Http2Exchange find(int stream) {
        return open.isEmpty() ? null : open.get(stream);
    }

    private Http2Exchange add(ChannelHandlerContext context, int stream) {
        if (unwritten == null) {
            unwritten = new AtomicLong();
            http2.connection().addListener(new Ends());
        }
        Http2Exchange added =
                new Http2Exchange(http2, context, http2.connection().stream(stream), requests, limits, unwritten);
        open.put(stream, added);
        return added;
    }

    private final class Ends extends Http2ConnectionAdapter {
        @Override
        public void onStreamClosed(Http2Stream stream) {
            Http2Exchange ended = open.remove(stream.id());
            if (ended != null) {
                ended.closed();
            }
        }
    }
}
