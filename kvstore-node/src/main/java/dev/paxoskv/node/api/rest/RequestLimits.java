package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.limits.CallKind;
import dev.paxoskv.node.api.limits.HeadLimit;
import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.api.limits.PortBudgets;
import dev.paxoskv.node.api.limits.UnreadAnswers;
import dev.paxoskv.node.api.limits.UnreadBytes;
import dev.paxoskv.node.api.rest.request.BodyBudget;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Exchanges;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.network.GrpcRequests;
import dev.paxoskv.node.network.HttpChannels;
import dev.paxoskv.node.service.metrics.RequestMetrics;
import dev.paxoskv.node.service.metrics.RequestMetrics.Recorder;
import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Applies the {@link PortBudgets} to the connections and the requests of the HTTP port. */
@Singleton
public final class RequestLimits {
    /** Runs before all other routes. */
    private static final int ORDER = RawRoutes.FIRST - 5;

    static final String TOO_MANY = "this node has too many requests; try again later, or at another node";

    private final Exchanges exchanges;
    private final RestShedding shedding;
    private final PortBudgets budgets;
    private final Recorder rejected;

    @Inject
    RequestLimits(
            Exchanges exchanges,
            BodyBudget arriving,
            RequestMetrics metrics,
            @ConfigProperty(name = "quarkus.http.limits.max-connections") int connections) {
        this(exchanges, arriving, connections, MemoryPlan.ofProcess().calls());
        budgets.report(metrics, "http");
    }

    RequestLimits(Exchanges exchanges, BodyBudget arriving, int connections, int calls) {
        this.exchanges = exchanges;
        shedding = new RestShedding(exchanges);
        MemoryLimits memory =
                new MemoryLimits(arriving, arriving.arrival(), new UnreadAnswers(), MemoryLimits.forJson());
        budgets = new PortBudgets(connections, calls, PortBudgets.LASTING_CALLS_OF_CONNECTION, memory);
        rejected = exchanges.recorder("too_many");
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::begin);
    }

    /** Observes {@link HttpChannels}. */
    void accept(@Observes SocketChannel connection) {
        if (shedding.closes(connection) || !budgets.admit(connection)) {
            return;
        }
        connection
                .pipeline()
                .addFirst(new HeadLimit(
                        budgets.memory().requests(), budgets.memory().arrival()));
    }

    private void begin(RoutingContext routing) {
        Channel connection = HttpChannels.of(routing.request().connection());
        UnreadBytes.count(connection, budgets.memory().answers());
        if (routing.request().version() == HttpVersion.HTTP_2) {
            CanceledWrites.ignore(connection);
        }
        headIsComplete(routing, connection);
        if (GrpcRequests.isCall(routing.request())) {
            routing.next();
            return;
        }
        if (shedding.rejects(routing, connection)) {
            return;
        }
        Exchange exchange = exchanges.of(routing);
        if (!budgets.admit(exchange.connection(), exchange.scope(), kindOf(routing.request()))) {
            exchange.measuredBy(rejected).end(Problem.overloaded(TOO_MANY));
        } else {
            routing.next();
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
