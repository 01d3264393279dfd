package dev.paxoskv.node.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Exchanges;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.ResourceFilters;
import dev.paxoskv.node.api.rest.v1.KeyRoutes;
import dev.paxoskv.node.network.EarlyAnswer;
import dev.paxoskv.node.network.HttpChannels;
import dev.paxoskv.node.service.Shedding;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AttributeKey;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.security.Principal;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link Shedding} to puts and transactions. A flood over HTTP/1.1 has a connection for each open request, so its source
 * is the host. The port never stops accepting, because a probe would wait in the kernel's backlog with the flood. Thread-safe.
 */
final class RestShedding {
    private static final AttributeKey<Long> CONNECTED = AttributeKey.valueOf("paxoskv.shedding.connected");
    private static final long RECENT_NANOS = 2_000_000_000;
    private static final int LONGEST_HEAD = 2048;
    private static final int LENGTH_DIGITS = 7;

    /** One in this many new connections of a flood stays open, because a rejection on an open connection is the cheapest. */
    private static final int KEPT = 8;

    private final Exchanges exchanges;
    private final EarlyAnswer early = new EarlyAnswer();
    private final AtomicInteger examined = new AtomicInteger();
    private volatile @Nullable Rejection last;

    /** @param magnitude the number of digits in the length of the body */
    private record Source(
            Object client,
            String method,
            int magnitude,
            @Nullable String authorization,
            @Nullable Principal certificate) {}

    /** The document names the state of the node, so it is only used for a short time. */
    private record Rejection(Buffer document, Buffer response, long created) {}

    RestShedding(Exchanges exchanges) {
        this.exchanges = exchanges;
    }

    /** Returns whether it has rejected the first request of a new connection, and closed it. */
    boolean closes(Channel accepted) {
        accepted.attr(CONNECTED).set(exchanges.shedding().mark());
        Rejection recent = last;
        return recent != null
                && System.nanoTime() - recent.created < RECENT_NANOS
                && accepted instanceof NioSocketChannel socket
                && early.closes(socket, (bytes, length, hasEnded) -> answer(socket, bytes, length, hasEnded));
    }

    private byte @Nullable [] answer(NioSocketChannel socket, byte[] bytes, int length, boolean hasEnded) {
        if (!hasEnded && examined.incrementAndGet() % KEPT == 0) {
            return null;
        }
        String start = new String(bytes, 0, Math.min(length, LONGEST_HEAD), ISO_8859_1);
        int end = start.indexOf("\r\n\r\n");
        String[] lines = start.substring(0, Math.max(0, end)).split("\n", -1);
        String[] words = lines[0].split(" ", -1);
        // closing a socket before the end of the body would reset it, and the client could lose the answer
        if (words.length != 3
                || !(hasEnded
                        || Integer.toString(length - end - 4).equals(header(lines, HttpHeaderNames.CONTENT_LENGTH)))) {
            return null;
        }
        String host = socket.remoteAddress().getAddress().getHostAddress();
        Source source = sourceOf(host, words[0], words[1], name -> header(lines, name), null);
        if (source == null || !exchanges.shedding().rejects(source, hasEnded)) {
            return null;
        }
        Buffer response = rejection().response;
        return hasEnded ? new byte[0] : response.getBytes();
    }

    private static @Nullable String header(String[] lines, CharSequence name) {
        for (String line : lines) {
            if (line.indexOf(':') == name.length() && line.regionMatches(true, 0, name.toString(), 0, name.length())) {
                return line.substring(name.length() + 1).strip();
            }
        }
        return null;
    }

    /** Returns whether it has rejected a request. Otherwise the request counts as open until its exchange ends. */
    boolean rejects(RoutingContext routing, Channel connection) {
        HttpServerRequest request = routing.request();
        if (last != null && connection.pipeline().get(RepeatedRejection.class) != null) {
            connection.pipeline().remove(RepeatedRejection.class); // the client had sent this request ahead
        }
        boolean isMultiplexed = request.version() == HttpVersion.HTTP_2;
        Object client = isMultiplexed
                ? connection
                : String.valueOf(request.remoteAddress().hostAddress());
        Source source = sourceOf(
                client, request.method().name(), request.uri(), request::getHeader, HttpChannels.sessionOf(request));
        if (source == null) {
            return false;
        }
        Shedding shedding = exchanges.shedding();
        HttpServerResponse response = request.response();
        // a connection that is older than the flood can belong to another client of that host
        Long connected = isMultiplexed ? null : connection.attr(CONNECTED).get();
        if ((connected == null || shedding.isBusySince(source, connected)) && shedding.rejects(source, false)) {
            if (request.version() == HttpVersion.HTTP_1_1) {
                SSLSession session = HttpChannels.sessionOf(request);
                HttpChannels.intercept(
                        request.connection(), new RepeatedRejection(next -> rejectAgain(source, next, session)));
            }
            request.resume();
            response.setStatusCode(429)
                    .putHeader(HttpHeaderNames.RETRY_AFTER, "1")
                    .putHeader(HttpHeaderNames.CONTENT_TYPE, Problem.MEDIA_TYPE)
                    .end(rejection().document);
            return true;
        }
        Exchange exchange = exchanges.of(routing);
        Shedding.Open open = shedding.open(source);
        exchange.scope().onEnd(() -> {
            if (response.ended()
                    && response.getStatusCode() != 429
                    && !exchange.context().isCanceled()) {
                open.answered(exchange.context());
            } else {
                open.wasted(exchange.context());
            }
        });
        return false;
    }

    private @Nullable FullHttpResponse rejectAgain(Source source, HttpRequest next, @Nullable SSLSession session) {
        if (!source.equals(sourceOf(source.client, next.method().name(), next.uri(), next.headers()::get, session))
                || !exchanges.shedding().rejects(source, false)) {
            return null;
        }
        byte[] document = rejection().document.getBytes();
        FullHttpResponse response = new DefaultFullHttpResponse(
                next.protocolVersion(), HttpResponseStatus.TOO_MANY_REQUESTS, Unpooled.wrappedBuffer(document));
        response.headers()
                .set(HttpHeaderNames.RETRY_AFTER, "1")
                .set(HttpHeaderNames.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, document.length);
        return response;
    }

    /** Null for other requests, and for bodies that cannot simply be discarded. */
    private static @Nullable Source sourceOf(
            Object client,
            String method,
            String uri,
            Function<CharSequence, @Nullable String> headers,
            @Nullable SSLSession session) {
        boolean writes = (method.equals("PUT") && uri.startsWith(KeyRoutes.PREFIX))
                || (method.equals("POST") && uri.equals(ResourceFilters.TRANSACTIONS));
        String length = writes ? headers.apply(HttpHeaderNames.CONTENT_LENGTH) : null;
        if (length == null || length.length() > LENGTH_DIGITS || headers.apply(HttpHeaderNames.EXPECT) != null) {
            return null;
        }
        return new Source(
                client, method, length.length(), headers.apply(HttpHeaderNames.AUTHORIZATION), subjectOf(session));
    }

    /** The session keeps the result, because a client without a certificate would cost an exception for each request. */
    private static @Nullable Principal subjectOf(@Nullable SSLSession session) {
        String anonymous = "paxoskv.shedding.anonymous";
        if (session == null || session.getValue(anonymous) != null) {
            return null;
        }
        try {
            return session.getPeerPrincipal();
        } catch (SSLPeerUnverifiedException _) {
            session.putValue(anonymous, true);
            return null;
        }
    }

    private Rejection rejection() {
        Rejection known = last;
        long now = System.nanoTime();
        if (known == null || now - known.created > RECENT_NANOS / 10) {
            Buffer document = Buffer.buffer(exchanges.document(Problem.overloaded(RequestLimits.TOO_MANY)));
            String head = "HTTP/1.1 429 Too Many Requests\r\nconnection: close\r\nretry-after: 1\r\ncontent-type: "
                    + Problem.MEDIA_TYPE + "\r\ncontent-length: " + document.length() + "\r\n\r\n";
            known = new Rejection(document, Buffer.buffer(head).appendBuffer(document), now);
            last = known;
        }
        return known;
    }
}
