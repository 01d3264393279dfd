package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.platform.network.LocalPort;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Passes REST requests from a client port to the HTTP server of a node without an HTTP port, so that the command line can reach
 * it. Each request gets a connection to the {@link LocalPort}, where all guards and limits of REST apply to it, with the address
 * and the certificate of its client. Runs on the event loop of the client's connection.
 *
 * @param memory counts a request until its response begins
 */
public record RestRelay(NodeTls tls, MemoryLimits memory) {
    /** As on the HTTP port, because a URI can contain a key. */
    static final int MAX_LINE_BYTES = 100 << 10;

    private static final int PART_BYTES = 64 << 10;

    /** Without its outcome, clients would take the status for that of a proxy, and not try another member. */
    private static final String STARTING = """
            {"type":"tag:paxoskv.dev,2026:not_serving","title":"Not serving","status":503,"code":"not_serving",\
            "detail":"the node is starting; try again later","outcome":"none"}""";

    /** Not the console and other pages, because the client ports reject all requests of web pages. */
    static boolean serves(String path) {
        return path.startsWith("/api/") || path.startsWith("/q/health") || path.equals("/q/metrics");
    }

    void answer(HttpRequest request, byte[] body, Channel channel, HttpAnswer answer) {
        ClientConnection client = ClientConnection.of(channel);
        SSLSession session = CallHeaders.sessionOf(channel);
        client.credentials().follow(tls, session);
        Scope call = client.scope().child();
        Scope waiting = call.child();
        if (body.length > 0
                && memory.requests().used() + body.length > memory.requests().capacity()) {
            client.rejected(Limit.REQUEST_BYTES);
            call.end();
            answer.sendText(429, ArrivingRequest.TOO_MANY);
            return;
        }
        CallMemory ofCall = client.beginCall(client.currentStream(), call, memory);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        waiting.onEnd(() -> begun.complete(null));
        ofCall.holdRequest(body.length, begun);
        FullHttpRequest whole = whole(request, body);
        Response response = new Response(answer, waiting);
        ChannelFuture connected = LocalPort.connect(
                client.loop(),
                new LocalPort.Origin(
                        channel.remoteAddress(),
                        session,
                        server -> ClientConnection.of(server).relays(ofCall)),
                new HttpClientCodec(MAX_LINE_BYTES, MAX_LINE_BYTES, PART_BYTES),
                response);
        var _ = connected.channel().closeFuture().addListener(_ -> call.end());
        var _ = connected.addListener(_ -> {
            if (connected.isSuccess()) {
                var _ = connected.channel().writeAndFlush(whole).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
            } else {
                call.end();
                answer.send(503, "application/problem+json", STARTING.getBytes(StandardCharsets.UTF_8));
            }
        });
        answer.onChange(response::resume, () -> {
            var _ = connected.addListener(ChannelFutureListener.CLOSE);
        });
    }

    private static FullHttpRequest whole(HttpRequest head, byte[] body) {
        FullHttpRequest whole = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, head.method(), escaped(head.uri()), Unpooled.wrappedBuffer(body));
        endToEnd(whole.headers().set(head.headers()))
                .remove(HttpHeaderNames.EXPECT)
                .set(HttpHeaderNames.HOST, head.headers().get(HttpHeaderNames.HOST, "localhost"))
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        return whole;
    }

    /** Netty reads a character for each byte of a URI, but writes UTF-8, which would change a key. */
    private static String escaped(String uri) {
        StringBuilder escaped = new StringBuilder();
        uri.chars().forEach(each -> {
            if (each > ' ' && each <= '~') {
                escaped.append((char) each);
            } else {
                HexFormat.of().toHexDigits(escaped.append('%'), (byte) each);
            }
        });
        return escaped.toString();
    }

    /** Removes the headers that concern only one connection. */
    private static HttpHeaders endToEnd(HttpHeaders headers) {
        return headers.remove(HttpHeaderNames.CONNECTION)
                .remove(HttpHeaderNames.TRANSFER_ENCODING)
                .remove(HttpHeaderNames.UPGRADE);
    }

    /** Passes on the response as fast as the client reads it. */
    private static final class Response extends SimpleChannelInboundHandler<HttpObject> {
        private final HttpAnswer answer;
        private final Scope waiting;
        private LocalPort.@Nullable Paused server;

        Response(HttpAnswer answer, Scope waiting) {
            this.answer = answer;
            this.waiting = waiting;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part.decoderResult().isFailure()) {
                var _ = context.close();
            } else if (part instanceof HttpResponse head) {
                waiting.end();
                endToEnd(head.headers());
                answer.writeHead(head);
            } else if (part instanceof LastHttpContent last) {
                answer.write(last.content().retain(), true);
                var _ = context.close();
            } else if (part instanceof HttpContent content) {
                answer.write(content.content().retain(), false);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof LocalPort.Paused paused) {
                server = paused;
                answer.ready();
            }
        }

        void resume() {
            if (server != null) {
                server.resume().run();
                server = null;
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            waiting.end();
            answer.abort();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
            var _ = context.close();
        }
    }
}
