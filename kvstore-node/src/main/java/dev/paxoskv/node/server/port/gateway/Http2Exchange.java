package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request and its response on a stream of HTTP/2. Runs on the event loop of the connection. */
final class Http2Exchange implements HttpAnswer.Output {
    private static final Pattern TARGET = Pattern.compile("[^\\x00-\\x20\\x7f]+");

    /** Small responses are not counted until this much waits on their connection, so that probes work on a busy port. */
    private static final int FREE_BYTES = 64 << 10;

    /** The approximate memory for the objects around a part of a response. */
    private static final int OBJECT_BYTES = 1024;

    private final Http2ConnectionHandler http2;
    private final ChannelHandlerContext context;
    private final Http2Stream stream;
    private final HttpRequests requests;
    private final HttpLimits limits;
    private final AtomicLong unwrittenOfConnection;
    private final AtomicInteger unwrittenParts = new AtomicInteger();
    private final ClientConnection connection;
    private final HttpAnswer answer;
    private final Scope scope;
    private @Nullable ArrivingRequest request;
    private boolean wantsBody = true;

    Http2Exchange(
            Http2ConnectionHandler http2,
            ChannelHandlerContext context,
            Http2Stream stream,
            HttpRequests requests,
            HttpLimits limits,
            AtomicLong unwrittenOfConnection) {
        this.http2 = http2;
        this.context = context;
        this.stream = stream;
        this.requests = requests;
        this.limits = limits;
        this.unwrittenOfConnection = unwrittenOfConnection;
        connection = ClientConnection.of(context.channel());
        answer = new HttpAnswer(context.channel(), this);
        scope = connection.scope().onEnd(answer::gone);
    }

    void begin(Http2Headers headers, boolean isComplete) {
        HttpRequest head;
        try {
            head = headOf(headers);
        } catch (IllegalArgumentException invalid) {
            answer.sendText(400, "the request is not valid HTTP\n");
            return;
        }
        wantsBody = !head.method().equals(HttpMethod.HEAD);
        if (isComplete) {
            requests.answer(head, new byte[0], context.channel(), answer);
        } else {
            awaitBody(head);
        }
    }

    /** Netty's conversion needs methods that the headers of gRPC's decoder lack. */
    private static HttpRequest headOf(Http2Headers headers) {
        if (headers.method() == null
                || headers.path() == null
                || !TARGET.matcher(headers.path()).matches()) {
            throw new IllegalArgumentException();
        }
        HttpRequest head = new DefaultHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(headers.method().toString()),
                headers.path().toString());
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            head.headers().add(header.getKey(), header.getValue());
        }
        if (headers.authority() != null) {
            head.headers().set(HttpHeaderNames.HOST, headers.authority());
        }
        head.headers().remove(HttpHeaderNames.UPGRADE); // a WebSocket would take the whole connection
        return head;
    }

    /** Unlike with HTTP/1.1, the number of connections does not limit the requests that arrive, so they count as calls. */
    private void awaitBody(HttpRequest head) {
        Scope arriving = scope.child();
        if (!limits.budgets().admit(connection, arriving, CallKind.SHORT)
                || !connection.countArrived(
                        limits.memory().requests().claim(connection, arriving).charge(arriving),
                        ArrivingRequest.bytesOf(head))) {
            arriving.end();
            answer.sendText(429, ArrivingRequest.TOO_MANY);
            return;
        }
        request = new ArrivingRequest(head, connection, arriving, limits);
        request.awaitBody(() -> answer);
        arriving.onEnd(() -> request = null);
        if (HttpUtil.is100ContinueExpected(head)) {
            writeHead(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    void receive(ByteBuf part, boolean isLast) {
        ArrivingRequest arriving = request;
        if (arriving == null) {
            return;
        }
        if (!arriving.add(part)) {
            connection.later(this::abort);
        } else if (isLast) {
            arriving.complete(requests, context.channel(), answer);
        }
    }

    /** Netty is in the middle of a read or a write. */
    void closed() {
        connection.later(scope::end);
    }

    private boolean isOpen() {
        return stream.state() != Http2Stream.State.CLOSED && !stream.isResetSent();
    }

    @Override
    public void writeHead(HttpResponse head) {
        if (isOpen()) {
            Http2Headers headers = HttpConversionUtil.toHttp2Headers(head, false);
            var _ = http2.encoder().writeHeaders(context, stream.id(), headers, 0, false, context.newPromise());
        }
    }

    @Override
    public void write(ByteBuf part, boolean isLast) {
        Scope unread = isOpen() ? count(part.readableBytes() + (long) OBJECT_BYTES) : null;
        if (unread == null || !isOpen()) {
            part.release();
            abort();
            return;
        }
        unwrittenParts.incrementAndGet();
        ByteBuf data = wantsBody ? part : part.slice(0, 0);
        var _ = http2.encoder()
                .writeData(context, stream.id(), data, 0, isLast, context.newPromise())
                .addListener(_ -> {
                    unread.end();
                    unwrittenParts.decrementAndGet();
                    // after an early rejection, the client may still be sending
                    connection.later(isLast ? () -> reset(Http2Error.NO_ERROR) : answer::ready);
                });
        context.channel().flush();
    }

    /** Returns null if too many responses wait for their clients.  */
    private @Nullable Scope count(long bytes) {
        boolean isFree = !UnreadAnswers.isLarge(bytes) && unwrittenOfConnection.get() < FREE_BYTES;
        Scope unread = isFree
                ? scope.child()
                : connection.callOf(stream.id(), limits.memory()).countUnread(scope, bytes);
        if (unread != null) {
            unwrittenOfConnection.addAndGet(bytes);
            unread.onEnd(() -> unwrittenOfConnection.addAndGet(-bytes));
        }
        return unread;
    }

    @Override
    public boolean isWritable() {
        return unwrittenParts.get() == 0;
    }

    @Override
    public void abort() {
        reset(Http2Error.CANCEL);
    }

    private void reset(Http2Error reason) {
        if (isOpen()) {
            var _ = http2.encoder().writeRstStream(context, stream.id(), reason.code(), context.newPromise());
            context.channel().flush();
        }
    }
}
