package dev.paxoskv.node.api.etcd.http;

import dev.paxoskv.node.api.limits.ArrivingBody;
import dev.paxoskv.node.api.limits.ClientConnection;
import dev.paxoskv.node.api.limits.HeadLimit;
import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection, one after the other. If a client sends the next request before it has the response,
 * the connection closes after that response. The client must then retry the next request.
 */
final class GatewayConnection extends SimpleChannelInboundHandler<HttpObject> {
    /** The event that ends the connection as soon as it has no request. */
    static final Object DRAIN = new Object();

    /** Base64 makes a request of 2 MiB longer. */
    static final int MAX_BODY_BYTES = 4 << 20;

    private final ClientConnection connection;
    private final HttpRequests requests;
    private final HeadLimit headLimit;
    private final Budget budget;
    private final Duration arrival;
    private @Nullable HttpRequest request;
    private @Nullable HttpAnswer answer;
    private ArrivingBody body;
    private boolean closing;

    /** Owns the memory and the deadline of the request that arrives, or of the next one. */
    private Scope arriving;

    /**
     * A connection without a request.
     *
     * @param headLimit the handler that limits the heads of this connection
     * @param arrival the time in which a request has to arrive
     */
    GatewayConnection(
            ClientConnection connection, HttpRequests requests, HeadLimit headLimit, Budget budget, Duration arrival) {
        this.requests = requests;
        this.headLimit = headLimit;
        this.budget = budget;
        this.arrival = arrival;
        this.connection = connection;
        arriving = connection.scope().child();
        body = new ArrivingBody(arriving, budget, MAX_BODY_BYTES);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (answer != null) {
            closing = true;
        } else if (part.decoderResult().isFailure()) {
            closing = true;
            answer(context).sendText(400, "the request is not valid HTTP\n");
        } else {
            if (part instanceof HttpRequest head) {
                begin(context, head);
            }
            if (part instanceof HttpContent content) {
                receive(context, content.content());
            }
            if (part instanceof LastHttpContent) {
                complete(context);
            }
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        request = head;
        headLimit.complete(head.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                || head.headers().contains(HttpHeaderNames.TRANSFER_ENCODING));
        closing |= !HttpUtil.isKeepAlive(head);
        arriving.schedule(context.executor(), arrival, () -> late(context));
        if (HttpUtil.is100ContinueExpected(head)) {
            var _ = context.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void late(ChannelHandlerContext context) {
        if (answer == null) {
            arriving.end();
            closing = true;
            answer(context).sendText(408, "the body did not arrive within " + arrival.toSeconds() + " seconds\n");
        }
    }

    private void receive(ChannelHandlerContext context, ByteBuf content) {
        int length = content.readableBytes();
        if (!body.add(length, (bytes, at) -> content.readBytes(bytes, at, length))) {
            var _ = context.close();
        }
    }

    private void complete(ChannelHandlerContext context) {

        HttpRequest whole = request;
        byte[] bytes = body.take();
        ArrivingBody.State state = body.state();
        arriving.end();
        arriving = connection.scope().child();
        body = new ArrivingBody(arriving, budget, MAX_BODY_BYTES);
        closing |= connection.credentials().certificateLapse() != null;
        HttpAnswer next = answer(context);
        if (state == ArrivingBody.State.TOO_LARGE) {
            next.sendText(413, "the body is larger than " + MAX_BODY_BYTES + " bytes\n");
        } else if (state == ArrivingBody.State.NO_MEMORY) {
            next.sendText(429, "too many requests arrive at once; try again later, or at another node\n");
        } else if (whole != null) {
            requests.answer(whole, bytes, context.channel(), next);
        }
    }

    private HttpAnswer answer(ChannelHandlerContext context) {
        HttpAnswer next = new HttpAnswer(context, () -> !closing, () -> answered(context));
        answer = next;
        return next;
    }

    private void answered(ChannelHandlerContext context) {
        answer = null;
        request = null;
        headLimit.requestEnded();
        if (closing) {
            var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event.equals(DRAIN)) {
            closing = true;
            closeIf(request == null, context);
        } else if (event instanceof IdleStateEvent) {
            closeIf(answer == null, context);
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
