package dev.paxoskv.node.api.etcd.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * The response to a request, complete or in any number of parts. One thread at a time may send; the event loop of the
 * connection writes.
 */
final class HttpAnswer implements GatewayAnswer {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    private final ChannelHandlerContext context;
    private final BooleanSupplier keepAlive;
    private final Runnable written;
    private final AtomicInteger unwritten = new AtomicInteger();
    private boolean begun;
    private Runnable whenReady = () -> {};
    private Runnable whenGone = () -> {};

    /**
     * Creates a response.
     *
     * @param keepAlive whether the connection can serve another request afterwards
     * @param written called on the event loop after the last byte
     */
    HttpAnswer(ChannelHandlerContext context, BooleanSupplier keepAlive, Runnable written) {
        this.context = context;
        this.keepAlive = keepAlive;
        this.written = written;
    }

    void sendText(int status, String text) {
        send(status, TEXT, text.getBytes(UTF_8));
    }

    @Override
    public void send(int status, String contentType, byte[] body) {
        context.executor().execute(() -> {
            HttpResponse response = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
            // a message that is too large has this status too, and no retry helps it
            if (status == 429 && new String(body, UTF_8).contains("too many requests")) {
                response.headers().set(HttpHeaderNames.RETRY_AFTER, 1);
            }
            var _ = context.writeAndFlush(head(response, contentType));
            written.run();
        });
    }

    @Override
    public void sendPart(byte[] part) {
        unwritten.incrementAndGet();
        context.executor().execute(() -> {
            begin();
            var _ = context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(part)));
            unwritten.decrementAndGet();
            ready();
        });
    }

    @Override
    public void end() {
        context.executor().execute(() -> {
            begin();
            var _ = context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
            written.run();
        });
    }

    private void begin() {
        if (!begun) {
            begun = true;
            HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
            var _ = context.write(head(response, JSON));
        }
    }

    private HttpResponse head(HttpResponse response, String contentType) {
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType).set("X-Content-Type-Options", "nosniff");
        HttpUtil.setKeepAlive(response, keepAlive.getAsBoolean());
        return response;
    }

    @Override
    public boolean isReady() {
        return unwritten.get() == 0 && context.channel().isWritable();
    }

    @Override
    public void onChange(Runnable ready, Runnable gone) {
        whenReady = ready;
        whenGone = gone;
    }

    @Override
    public void execute(Runnable task) {
        context.executor().execute(task);
    }

    void ready() {
        if (isReady()) {
            whenReady.run();
        }
    }

    void gone() {
        whenGone.run();
    }
}
