package dev.paxoskv.node.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The response to a request, complete or in any number of parts. One thread at a time may send; the event loop of the
 * connection writes.
 */
final class HttpAnswer implements GatewayAnswer {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    /** A connection with HTTP/1.1, or a stream of HTTP/2. */
    interface Output {
        /** Writes without a flush. A response without a {@code Content-Length} can have any length. */
        void writeHead(HttpResponse head);

        /** Sends and releases a part of the body. */
        void write(ByteBuf part, boolean isLast);

        /** Any thread. */
        boolean isWritable();

        /** Ends the response so that the client cannot take it for complete. */
        void abort();
    }

    private final Executor loop;
    private final Output output;
    private final AtomicInteger unwritten = new AtomicInteger();
    private boolean begun;
    private boolean ended;
    private Runnable whenReady = () -> {};
    private Runnable whenGone = () -> {};

    HttpAnswer(Executor loop, Output output) {
        this.loop = loop;
        this.output = output;
    }

    void sendText(int status, String text) {
        send(status, TEXT, text.getBytes(UTF_8));
    }

    @Override
    public void send(int status, String contentType, byte[] body) {
        execute(() -> {
            HttpResponse response = head(status, contentType);
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
            // a message that is too large has this status too, and no retry helps it
            if (status == 429 && new String(body, UTF_8).contains("too many requests")) {
                response.headers().set(HttpHeaderNames.RETRY_AFTER, 1);
            }
            writeHead(response);
            write(Unpooled.wrappedBuffer(body), true);
        });
    }

    @Override
    public void sendPart(byte[] part) {
        unwritten.incrementAndGet();
        execute(() -> {
            beginStream();
            write(Unpooled.wrappedBuffer(part), false);
            unwritten.decrementAndGet();
            ready();
        });
    }

    @Override
    public void end() {
        execute(() -> {
            beginStream();
            write(Unpooled.EMPTY_BUFFER, true);
        });
    }

    private void beginStream() {
        if (!begun) {
            HttpResponse response = head(200, JSON);
            response.headers().set("X-Accel-Buffering", "no"); // nginx would hold back the events of a watch
            writeHead(response);
        }
    }

    private static HttpResponse head(int status, String contentType) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType).set("X-Content-Type-Options", "nosniff");
        return response;
    }

    /** Only the first head is sent. On the event loop. */
    void writeHead(HttpResponse head) {
        if (!begun && !ended) {
            begun = true;
            output.writeHead(head);
        }
    }

    /** Drops what comes after the end, when the connection may have another request. On the event loop. */
    void write(ByteBuf part, boolean isLast) {
        if (ended) {
            part.release();
        } else {
            ended = isLast;
            output.write(part, isLast);
        }
    }

    /** Breaks off the response, unless it is complete. On the event loop. */
    void abort() {
        if (!ended) {
            ended = true;
            output.abort();
        }
    }

    @Override
    public boolean isReady() {
        return unwritten.get() == 0 && output.isWritable();
    }

    @Override
    public void onChange(Runnable ready, Runnable gone) {
        whenReady = ready;
        whenGone = gone;
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    void ready() {
        if (isReady()) {
            whenReady.run();
        }
    }

    void gone() {
        ended = true;
        whenGone.run();
    }
}
