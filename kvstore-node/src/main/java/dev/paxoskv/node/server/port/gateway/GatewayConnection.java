package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.HeadLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a connection with HTTP/1.1, one after the other. If a client sends the next request before it has the response,
 * the connection closes after that response. The client must then retry the next request.
 */
final class GatewayConnection extends SimpleChannelInboundHandler<HttpObject> implements HttpAnswer.Output {
    /** The event that ends the connection as soon as it has no request. */
    static final Object DRAIN = new Object();

    /** The event that gives an idle connection time for a last request, whose response tells the client to leave. */
    record Linger(Duration time) {}

    private final Channel channel;
    private final ClientConnection connection;
    private final HttpRequests requests;
    private final HeadLimit headLimit;
    private final HttpLimits limits;
    private @Nullable ArrivingRequest request;
    private @Nullable HttpAnswer answer;
    private boolean knowsChunks;
    private long restOfChunk;
    private boolean closing;
    private boolean lingers;

    /** @param headLimit the handler that limits the heads of this connection */
    GatewayConnection(Channel channel, HttpRequests requests, HeadLimit headLimit, HttpLimits limits) {
        this.channel = channel;
        this.requests = requests;
        this.headLimit = headLimit;
        this.limits = limits;
        connection = ClientConnection.of(channel);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (answer != null) {
            closing = true;
        } else if (part.decoderResult().isFailure()) {
            lastAnswer().sendText(400, "the request is not valid HTTP\n");
        } else {
            if (part instanceof HttpRequest head) {
                begin(head);
            }
            if (part instanceof HttpContent content && request != null) {
                receive(request, content);
            }
        }
    }

    private void begin(HttpRequest head) {
        headLimit.complete(head.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                || head.headers().contains(HttpHeaderNames.TRANSFER_ENCODING));
        closing |= !HttpUtil.isKeepAlive(head);
        knowsChunks = !head.protocolVersion().equals(HttpVersion.HTTP_1_0);
        request = new ArrivingRequest(head, connection, connection.scope().child(), limits);
        request.awaitBody(this::lastAnswer);
        if (HttpUtil.is100ContinueExpected(head)) {
            var _ = channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void receive(ArrivingRequest arriving, HttpContent part) {
        if (!arriving.add(part.content())) {
            abort();
        } else if (part instanceof LastHttpContent) {
            closing |= connection.credentials().certificateLapse() != null;
            arriving.complete(requests, channel, answer());
        }
    }

    /** The answer to a request that has not arrived completely. */
    private HttpAnswer lastAnswer() {
        if (request != null) {
            request.discard();
        }
        closing = true;
        return answer();
    }

    private HttpAnswer answer() {
        request = null;
        answer = new HttpAnswer(channel, this);
        return answer;
    }

    /** With HTTP/1.0, which nginx uses by default, only the end of the connection can end a stream. */
    @Override
    public void writeHead(HttpResponse head) {
        if (!HttpUtil.isContentLengthSet(head)) {
            HttpUtil.setTransferEncodingChunked(head, knowsChunks);
            closing |= !knowsChunks;
        }
        HttpUtil.setKeepAlive(head, !closing);
        var _ = channel.write(head);
    }

    @Override
    public void beginChunk(long length) {
        if (knowsChunks) {
            restOfChunk = length;
            writeUnframed(ByteBufUtil.writeAscii(channel.alloc(), Long.toHexString(length) + "\r\n"));
        }
    }

    private void continueChunk(ByteBuf part) {
        restOfChunk -= part.readableBytes();
        writeUnframed(part);
        if (restOfChunk == 0) {
            writeUnframed(ByteBufUtil.writeAscii(channel.alloc(), "\r\n"));
        }
        channel.flush();
    }

    /** Skips Netty's encoder, which makes a chunk of each write. */
    private void writeUnframed(ByteBuf bytes) {
        var _ = channel.pipeline().context(HttpServerCodec.class).write(bytes);
    }

    @Override
    public void write(ByteBuf part, boolean isLast) {
        if (restOfChunk > 0) {
            continueChunk(part);
            return;
        }
        ChannelFuture written =
                channel.writeAndFlush(isLast ? new DefaultLastHttpContent(part) : new DefaultHttpContent(part));
        if (isLast) {
            answer = null;
            headLimit.requestEnded();
            if (closing) {
                var _ = written.addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    @Override
    public boolean isWritable() {
        return channel.isWritable();
    }

    @Override
    public void abort() {
        var _ = channel.close();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Linger(Duration time)) {
            closing = true;
            lingers = true;
            connection
                    .scope()
                    .schedule(
                            connection.loop(),
                            time,
                            () -> closeIf(!context.isRemoved() && request == null && answer == null, context));
        } else if (event.equals(DRAIN) && !lingers) {
            closing = true;
            closeIf(request == null && answer == null, context);
        } else if (event instanceof IdleStateEvent) {
            closeIf(request == null && answer == null, context);
        }
    }

    private static void closeIf(boolean idle, ChannelHandlerContext context) {
        if (idle) {
            var _ = context.close();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        HttpAnswer current = answer;
        if (current != null) {
            current.ready();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {

        HttpAnswer current = answer;
        answer = null;
        if (current != null) {
            current.gone();
        }
    }

    /** The connection broke, mostly because the client is gone. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable broken) {
        var _ = context.close();
    }
}
