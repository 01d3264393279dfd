package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

/**
 * The response to a request, complete or in any number of parts. One thread at a time may send; the event loop of the
 * connection writes.
 */
final class HttpAnswer implements GatewayAnswer {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";

    private static final byte[] LINE_END = {'\n'};

    /** A connection with HTTP/1.1, or a stream of HTTP/2. */
    interface Output {
        /** Writes without a flush. A response without a {@code Content-Length} can have any length. */
        void writeHead(HttpResponse head);

        /** Announces that the next parts, with so many bytes in all, belong into one chunk if the protocol has chunks. */
        default void beginChunk(long length) {}

        /** Sends and releases a part of the body. */
        void write(ByteBuf part, boolean isLast);

        /** Any thread. */
        boolean isWritable();

        /** Ends the response so that the client cannot take it for complete. */
        void abort();
    }

    private final Channel channel;
    private final Output output;
    private boolean hasLines;
    private boolean begun;
    private boolean ended;
    private Runnable whenReady = () -> {};
    private Runnable whenGone = () -> {};

    HttpAnswer(Channel channel, Output output) {
        this.channel = channel;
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
    public void beginMessage(long length, boolean inStream) {
        hasLines = inStream;
        if (!inStream) {
            HttpResponse response = head(200, JSON);
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, length);
            writeHead(response);
        } else if (!ended) {
            beginStream();
            output.beginChunk(length + LINE_END.length);
        }
    }

    @Override
    public void writePiece(byte[] piece, boolean isLast) {
        if (isLast && hasLines) {
            write(Unpooled.wrappedBuffer(piece, LINE_END), false);
        } else {
            write(Unpooled.wrappedBuffer(piece), isLast);
        }
    }

    @Override
    public void end() {
        beginStream();
        write(Unpooled.EMPTY_BUFFER, true);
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
    public boolean isWritable() {
        return output.isWritable();
    }

    @Override
    public void onChange(Runnable ready, Runnable gone) {
        whenReady = ready;
        whenGone = gone;
    }

    @Override
    public void execute(Runnable task) {
        channel.eventLoop().execute(task);
    }

    @Override
    public ByteBufAllocator allocator() {
        return channel.alloc();
    }

    void ready() {
        if (isWritable()) {
            whenReady.run();
        }
    }

    void gone() {
        ended = true;
        whenGone.run();
    }
}
