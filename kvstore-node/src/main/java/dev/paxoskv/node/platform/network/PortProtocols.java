package dev.paxoskv.node.platform.network;

import dev.paxoskv.node.platform.scope.Scope;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.InternalChannelz;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.InternalWriteBufferingAndExceptionHandlerUtils;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/**
 * What the port of a gRPC server speaks. The API of grpc-java offers either plain text or TLS, and only HTTP/2. Everything
 * else needs its internal protocol negotiation: a chain of handlers, each of which passes an event to the next and leaves.
 */
public final class PortProtocols {
    /** The time for the TLS handshake of a client. In a burst, it waits for the work of all other connections. */
    public static final Duration HANDSHAKE_TIME = Duration.ofMinutes(1);

    /** The type of the first record of a TLS connection. */
    private static final byte[] TLS = {22};

    /** The start of the preface of HTTP/2, which is no request of HTTP/1.1. */
    private static final byte[] HTTP_2 = {'P', 'R', 'I', ' '};

    /** The timeouts for the first bytes from a client. The first is that of a TLS handshake. */
    private static final int TLS_SILENCE_SECONDS = 10;

    private static final int HTTP_SILENCE_SECONDS = 20;

    /** Creates the handler for a new connection. */
    private final Function<GrpcHttp2ConnectionHandler, ChannelHandler> first;

    private PortProtocols(Function<GrpcHttp2ConnectionHandler, ChannelHandler> first) {
        this.first = first;
    }

    /** Only gRPC, in plain text. */
    public static PortProtocols grpc() {
        return new PortProtocols(InternalProtocolNegotiators.serverPlaintext()::newHandler);
    }

    /** Only gRPC, with TLS. */
    public static PortProtocols grpc(SslContext tls) {
        return new PortProtocols(InternalProtocolNegotiators.serverTls(tls)::newHandler);
    }

    /**
     * Both gRPC and HTTP/1.1, in plain text.
     *
     * @param http2 adjusts gRPC's handler of a connection that speaks HTTP/2, before its first frame is read, and returns a
     *     handler that gets all its bytes first
     * @param attributes adds to the attributes that the calls of a gRPC connection share
     * @param http takes over a connection that speaks HTTP/1.1, before its first byte is read
     */
    public static PortProtocols grpcOrHttp(
            BiFunction<Channel, Http2ConnectionHandler, ChannelHandler> http2,
            BiFunction<Attributes, Channel, Attributes> attributes,
            Consumer<Channel> http) {
        PortProtocols grpc = grpc();
        return new PortProtocols(connection ->
                new FirstBytes(HTTP_2, HTTP_SILENCE_SECONDS, (context, begun, isGrpc) -> {
                    if (isGrpc) {
                        ChannelHandler before = http2.apply(context.channel(), connection);
                        EmptyFlushes.skip(context.channel());
                        Refusals.watchHttp2(context.channel(), connection.connection());
                        Attributes shared = attributes.apply(
                                InternalProtocolNegotiationEvent.getAttributes(begun), context.channel());
                        grpc.follow(
                                context, connection, InternalProtocolNegotiationEvent.withAttributes(begun, shared));
                        context.pipeline().addAfter(context.name(), null, before);
                    } else {
                        connection.notifyUnused();
                        InternalWriteBufferingAndExceptionHandlerUtils.writeBufferingAndRemove(context.channel());
                        http.accept(context.channel());
                    }
                }));
    }

    /** These protocols inside TLS. gRPC's own negotiation would accept only clients that choose HTTP/2. */
    public PortProtocols inside(SslContext tls) {
        return new PortProtocols(connection -> new Handshake(tls, connection));
    }

    /** These protocols for a connection that begins with a TLS handshake, and the given ones for all others. */
    public PortProtocols orPlaintext(PortProtocols plaintext) {
        return new PortProtocols(connection -> new FirstBytes(
                TLS,
                TLS_SILENCE_SECONDS,
                (context, begun, isTls) -> (isTls ? this : plaintext).follow(context, connection, begun)));
    }

    /** Lets a server speak these protocols. It must not get an {@code sslContext} too: that would take their place. */
    public NettyServerBuilder serve(NettyServerBuilder server) {
        return server.protocolNegotiator(new ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return AsciiString.EMPTY_STRING; // only clients need one
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
                return first.apply(connection);
            }

            @Override
            public void close() {}
        });
    }

    /** Continues the negotiation with these protocols, after the handler of the context. */
    private void follow(
            ChannelHandlerContext context, GrpcHttp2ConnectionHandler connection, ProtocolNegotiationEvent event) {
        context.pipeline().addAfter(context.name(), null, first.apply(connection));
        context.fireUserEventTriggered(event);
    }

    private interface Choice {
        void make(ChannelHandlerContext context, ProtocolNegotiationEvent begun, boolean matches);
    }

    /** Waits until it knows whether a connection begins with the expected bytes, and leaves them to the next handler. */
    private static final class FirstBytes extends ByteToMessageDecoder {
        private final byte[] expected;
        private final int silenceSeconds;
        private final Choice choice;
        private final Scope waiting = new Scope();
        private ProtocolNegotiationEvent begun = InternalProtocolNegotiationEvent.getDefault();

        FirstBytes(byte[] expected, int silenceSeconds, Choice choice) {
            this.expected = expected;
            this.silenceSeconds = silenceSeconds;
            this.choice = choice;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            waiting.schedule(context.executor(), Duration.ofSeconds(silenceSeconds), () -> {
                Refusals.log(context.channel(), "the client sent no request for " + silenceSeconds + " seconds");
                var _ = context.close();
            });
        }

        /** Netty also removes the handlers of a closed connection. */
        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            waiting.end();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ProtocolNegotiationEvent negotiation) {
                begun = negotiation;
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            int known = Math.min(in.readableBytes(), expected.length);
            int equal = 0;
            while (equal < known && in.getByte(in.readerIndex() + equal) == expected[equal]) {
                equal++;
            }
            if (equal < known || equal == expected.length) {
                choice.make(context, begun, equal == expected.length);
                context.pipeline().remove(this);
            }
        }
    }

    private final class Handshake extends ChannelInboundHandlerAdapter {
        private final SslContext tls;
        private final GrpcHttp2ConnectionHandler connection;
        private ProtocolNegotiationEvent begun = InternalProtocolNegotiationEvent.getDefault();

        Handshake(SslContext tls, GrpcHttp2ConnectionHandler connection) {
            this.tls = tls;
            this.connection = connection;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            SslHandler handler = tls.newHandler(context.alloc());
            handler.setHandshakeTimeoutMillis(HANDSHAKE_TIME.toMillis());
            context.pipeline().addBefore(context.name(), null, handler);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            switch (event) {
                case ProtocolNegotiationEvent negotiation -> begun = negotiation;
                case SslHandshakeCompletionEvent handshake
                when handshake.isSuccess() -> {
                    follow(context, connection, secured(context));
                    context.pipeline().remove(this);
                }
                case SslHandshakeCompletionEvent _ -> {
                    var _ = context.close();
                }
                default -> context.fireUserEventTriggered(event);
            }
        }

        /** The services read the client's certificate from the session. */
        private ProtocolNegotiationEvent secured(ChannelHandlerContext context) {
            SSLSession session =
                    context.pipeline().get(SslHandler.class).engine().getSession();
            Attributes attributes = InternalProtocolNegotiationEvent.getAttributes(begun).toBuilder()
                    .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
                    .build();
            return InternalProtocolNegotiationEvent.withSecurity(
                    InternalProtocolNegotiationEvent.withAttributes(begun, attributes),
                    new InternalChannelz.Security(new InternalChannelz.Tls(session)));
        }
    }
}
