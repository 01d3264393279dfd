package dev.paxoskv.node.api.etcd;

import dev.paxoskv.node.api.etcd.limits.CallLimits;
import dev.paxoskv.node.service.RequestContext;
import dev.paxoskv.node.service.Shedding;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies {@link Shedding} to the frames of puts and transactions, because a call of gRPC costs too much to reject a flood. */
final class GrpcShedding extends ServerStreamTracer.Factory {
    private static final AsciiString PUT = AsciiString.cached("/etcdserverpb.KV/Put");
    private static final AsciiString TXN = AsciiString.cached("/etcdserverpb.KV/Txn");
    private static final AsciiString TOKEN = AsciiString.cached("token");
    private static final String TOO_MANY = "etcdserver: too many requests";

    /** The rejections after which a connection gets the {@link FloodFilter}, which makes its other calls larger. */
    private static final int FLOOD = 1000;

    /** gRPC creates the tracer of a call while it reads the headers, but does not tell it the connection. */
    private static final ThreadLocal<@Nullable Source> ARRIVING = new ThreadLocal<>();

    private final ServerStreamTracer untraced = new ServerStreamTracer() {};
    private final Http2Headers rejection = new DefaultHttp2Headers()
            .status(AsciiString.of("200"))
            .add(HttpHeaderNames.CONTENT_TYPE, AsciiString.of("application/grpc"))
            .addInt(AsciiString.of("grpc-status"), Status.Code.RESOURCE_EXHAUSTED.value())
            .add(AsciiString.of("grpc-message"), AsciiString.of(TOO_MANY));

    private final Shedding shedding;

    private record Source(
            Channel connection, boolean isPut, @Nullable AsciiString token) {}

    /** Add it to a server after {@link CallLimits}. */
    GrpcShedding(Shedding shedding) {
        this.shedding = shedding;
    }

    /** Looks at the calls of a new connection before gRPC does. Returns the handler that must precede that of gRPC. */
    ChannelHandler guard(Channel connection, Http2ConnectionHandler http2) {
        FloodFilter filter = new FloodFilter(http2, headers -> {
            Source source = sourceOf(connection, headers);
            return source != null && shedding.rejects(source, false);
        });
        http2.decoder().frameListener(new Frames(http2, filter));
        return filter;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        Source source = ARRIVING.get();
        return source == null ? untraced : new Tracer(shedding.open(source));
    }

    private static @Nullable Source sourceOf(Channel connection, Http2Headers headers) {
        boolean isPut = PUT.contentEquals(headers.path());
        if (!isPut && !TXN.contentEquals(headers.path())) {
            return null;
        }
        CharSequence named = headers.get(TOKEN);
        CharSequence token = named == null ? headers.get(HttpHeaderNames.AUTHORIZATION) : named;
        return new Source(connection, isPut, token == null ? null : AsciiString.of(token));
    }

    private static final class Tracer extends ServerStreamTracer {
        private final Shedding.Open open;
        private volatile Context call = Context.ROOT;

        Tracer(Shedding.Open open) {
            this.open = open;
        }

        @Override
        public Context filterContext(Context context) {
            call = context;
            return context;
        }

        @Override
        public void streamClosed(Status status) {
            RequestContext request = Objects.requireNonNullElseGet(CallLimits.requestOf(call), RequestContext::new);
            if (status.getCode() == Status.Code.CANCELLED
                    || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                    || TOO_MANY.equals(status.getDescription())) {
                open.wasted(request);
            } else {
                open.answered(request);
            }
        }
    }

    private final class Frames extends Http2FrameListenerDecorator {
        private final Http2ConnectionHandler http2;
        private final Http2Connection.PropertyKey rejected;
        private final FloodFilter filter;
        private int newestStream;
        private int rejections;

        Frames(Http2ConnectionHandler http2, FloodFilter filter) {
            super(http2.decoder().frameListener());
            this.http2 = http2;
            this.filter = filter;
            rejected = http2.connection().newKey();
        }

        /** Netty flushes after it has read. A client that does not read its answers is left to the limits for calls. */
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
            Source source = stream > newestStream ? sourceOf(context.channel(), headers) : null;
            newestStream = Math.max(newestStream, stream);
            if (source != null && context.channel().isWritable() && shedding.rejects(source, false)) {
                http2.connection().stream(stream).setProperty(rejected, true);
                if (++rejections == FLOOD) {
                    filter.start(context, rejection);
                }
            }
            if (!discards(context, stream, isLast)) {
                ARRIVING.set(source);
                try {
                    super.onHeadersRead(context, stream, headers, dependency, weight, exclusive, padding, isLast);
                } finally {
                    ARRIVING.set(null);
                }
            }
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
                throws Http2Exception {
            return discards(context, stream, isLast)
                    ? data.readableBytes() + padding
                    : super.onDataRead(context, stream, data, padding, isLast);
        }

        /** Answers at the end of the request. After an earlier answer, grpc-go can drop the rest and leave the stream open. */
        private boolean discards(ChannelHandlerContext context, int id, boolean isLast) {
            Http2Stream stream = http2.connection().stream(id);
            boolean isRejected = stream != null && stream.getProperty(rejected) != null;
            if (isRejected && isLast) {
                var _ = http2.encoder().writeHeaders(context, id, rejection, 0, true, context.newPromise());
            }
            return isRejected;
        }
    }
}
