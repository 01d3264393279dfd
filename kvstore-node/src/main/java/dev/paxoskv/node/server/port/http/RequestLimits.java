package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.platform.network.GrpcRequests;
import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.admission.HeadLimit;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.admission.UnreadBytes;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Applies the {@link PortBudgets} to the connections and the requests of the HTTP port. */
@Singleton
public final class RequestLimits {
    /** The size of one read, which a connection can hold while its request waits. */
    static final int READ_BYTES = 16 << 10;

    private final Exchanges exchanges;
    private final Gate gate;
    private final MemoryLimits memory;
    private final Recorder rejected;

    @Inject
    RequestLimits(
            Exchanges exchanges,
            BodyBudget arriving,
            Services services,
            RequestMetrics metrics,
            @ConfigProperty(name = "quarkus.http.limits.max-connections") int connections) {
        this(
                exchanges,
                new Gate(
                        new PortBudgets(
                                connections,
                                MemoryPlan.ofProcess().calls(),
                                PortBudgets.LASTING_CALLS_OF_CONNECTION,
                                arriving.memory()),
                        services.rejections()));
        gate.budgets().report(metrics::budget, "http");
        services.memory().add("HTTP", memory);
    }

    RequestLimits(Exchanges exchanges, Gate gate) {
        this.exchanges = exchanges;
        this.gate = gate;
        memory = gate.budgets().memory();
        rejected = exchanges.recorder("too_many");
    }

    /** Observes {@link HttpChannels}. */
    void accept(@Observes SocketChannel connection) {
        if (gate.accept(connection)) {
            connection
                    .config()
                    .setRecvByteBufAllocator(
                            new AdaptiveRecvByteBufAllocator(64, 2 << 10, READ_BYTES).maxMessagesPerRead(16));
            connection.pipeline().addFirst(new HeadLimit(memory.requests(), memory.arrival()));
        }
    }

    /** Must see every request first, because only then Vert.x has chosen the protocol of the connection. */
    void track(RoutingContext routing) {
        Channel channel = HttpChannels.of(routing.request().connection());
        UnreadBytes.count(channel, memory);
        if (routing.request().version() == HttpVersion.HTTP_2) {
            trackStream(routing, channel);
        }
        headIsComplete(routing, channel);
        routing.next();
    }

    private void trackStream(RoutingContext routing, Channel channel) {
        HttpServerRequest request = routing.request();
        ClientConnection connection = ClientConnection.of(channel);
        ChannelHandlerContext http2 = channel.pipeline().context(Http2ConnectionHandler.class);
        if (connection.intake() == null && http2 != null) {
            CanceledWrites.ignore(channel);
            Refusals.watchHttp2(channel, ((Http2ConnectionHandler) http2.handler()).connection());
            Http2Intake intake = new Http2Intake(channel, (Http2ConnectionHandler) http2.handler(), memory, false);
            channel.pipeline().addBefore(http2.name(), null, intake.turns());
            intake.begin(
                    request.streamId(),
                    request.getHeader(HttpHeaderNames.CONTENT_TYPE),
                    request.getHeader(HttpHeaderNames.CONTENT_LENGTH));
        }
        Http2Intake intake = connection.intake();
        Scope stream = intake == null || GrpcRequests.isCall(request) ? null : intake.scopeOf(request.streamId());
        if (stream != null) {
            routing.addBodyEndHandler(_ -> countUnread(request, connection, stream));
        }
    }

    /** A whole answer waits for the window of its stream, before it reaches the socket. */
    private void countUnread(HttpServerRequest request, ClientConnection connection, Scope stream) {
        HttpServerResponse response = request.response();
        long bytes = response.isChunked() ? 0 : response.bytesWritten();
        if (UnreadAnswers.isLarge(bytes)
                && connection.callOf(request.streamId(), memory).countUnread(stream, bytes) == null
                && !stream.hasEnded()) {
            connection.evicted(true);
            connection.close();
        }
    }

    void check(RoutingContext routing) {
        Exchange exchange = exchanges.of(routing);
        CallKind kind = kindOf(routing.request());
        if (gate.budgets().admit(exchange.connection(), exchange.scope(), kind)) {
            routing.next();
        } else {
            exchange.measuredBy(rejected).end(Problem.of(kind.limit().rejection()));
        }
    }

    private static CallKind kindOf(HttpServerRequest request) {
        String path = RequestTarget.pathOf(request.uri());
        if (path.equals("/api/v1/watch")) {
            return CallKind.WATCH;
        }
        return path.startsWith("/api/v1/locks/") && request.method().equals(HttpMethod.POST)
                ? CallKind.WAITING
                : CallKind.SHORT;
    }

    /** The frames of HTTP/2 have limits of their own, and may belong to any request. */
    private static void headIsComplete(RoutingContext routing, Channel connection) {
        HeadLimit head = HeadLimit.of(connection);
        if (head == null) {
            return;
        }
        HttpServerRequest request = routing.request();
        if (request.version() == HttpVersion.HTTP_2) {
            head.complete(true);
        } else {
            head.complete(request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                    || request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING));
            routing.addEndHandler(_ -> head.requestEnded());
        }
    }
}
