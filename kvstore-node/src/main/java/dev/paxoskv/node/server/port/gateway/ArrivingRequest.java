package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.ArrivingBody;
import dev.paxoskv.node.server.admission.ClientConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/** A request whose head has arrived, with any version of HTTP. Limits the memory and the time of its body. On the event loop. */
final class ArrivingRequest {
    static final String TOO_MANY = "too many requests arrive at once; try again later, or at another node\n";

    private final HttpRequest head;
    private final ClientConnection connection;
    private final Scope scope;
    private final HttpLimits limits;
    private final ArrivingBody body;

    /** @param scope owns the memory and the deadline, and ends when the request has arrived or is late */
    ArrivingRequest(HttpRequest head, ClientConnection connection, Scope scope, HttpLimits limits) {
        this.connection = connection;
        this.head = head;
        this.scope = scope;
        this.limits = limits;
        body = new ArrivingBody(
                connection,
                connection.currentStream(),
                scope,
                limits.memory(),
                limits.bodyBytes(),
                ArrivingBody.announced(head.headers().get(HttpHeaderNames.CONTENT_LENGTH)));
    }

    /** The approximate memory of a head. */
    static long bytesOf(HttpRequest head) {
        long bytes = head.uri().length();
        for (Map.Entry<String, String> header : head.headers()) {
            bytes += 128L + header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    /** Starts the time for the body. If it passes, the answer is asked for and says so. */
    void awaitBody(Supplier<HttpAnswer> late) {
        Duration arrival = limits.memory().arrival();
        connection.arrivals().limit(scope, arrival, () -> {
            scope.end();
            late.get().sendText(408, "the body did not arrive within " + arrival.toSeconds() + " seconds\n");
        });
    }

    /** Returns false if the client must be stopped from sending more. */
    boolean add(ByteBuf part) {
        int length = part.readableBytes();
        return body.add(length, (bytes, at) -> part.getBytes(part.readerIndex(), bytes, at, length));
    }

    void discard() {
        scope.end();
    }

    /** The last part has arrived. */
    void complete(HttpRequests requests, Channel channel, HttpAnswer answer) {
        byte[] bytes = body.take();
        scope.end();
        switch (body.state()) {
            case TOO_LARGE -> answer.sendText(413, "the body is larger than " + limits.bodyBytes() + " bytes\n");
            case NO_MEMORY -> answer.sendText(429, TOO_MANY);
            case ACCEPTED -> requests.answer(head, bytes, channel, answer);
        }
    }
}
