package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.limits.HeadLimit;
import dev.paxoskv.node.api.rest.request.BodyBudget;
import dev.paxoskv.node.api.rest.request.Exchanges;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.network.GrpcRequests;
import dev.paxoskv.node.network.HttpChannels;
import dev.paxoskv.node.service.metrics.RequestMetrics.Recorder;
import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of requests that the HTTP port serves at the same time. A connection can have as many as the port has left, so
 * that a few clients cannot use all.
 *
 * <p>It also gives a {@link HeadLimit} to each connection.
 */
@Singleton
public final class RequestLimits {
    /** Runs before all other routes. */
    private static final int ORDER = RawRoutes.FIRST - 5;

    private static final AttributeKey<AtomicInteger> REQUESTS = AttributeKey.valueOf("paxoskv.requests");

    private final Exchanges exchanges;
    private final BodyBudget arriving;
    private final int limit;
    private final Recorder rejected;
    private final AtomicInteger requests = new AtomicInteger();

    @Inject
    RequestLimits(Exchanges exchanges, BodyBudget arriving) {
        this(exchanges, arriving, MemoryPlan.ofProcess().calls());
    }

    RequestLimits(Exchanges exchanges, BodyBudget arriving, int limit) {
        this.exchanges = exchanges;
        this.arriving = arriving;
        this.limit = limit;
        rejected = exchanges.recorder("too_many");
    }

    void register(@Observes Router router) {
        router.route().order(ORDER).handler(this::begin);
    }

    /** Observes {@link HttpChannels}. */
    void accept(@Observes SocketChannel connection) {
        connection.pipeline().addFirst(new HeadLimit(arriving, arriving.arrival()));
    }

    private void begin(RoutingContext routing) {
        Channel connection = HttpChannels.of(routing.request().connection());
        headIsComplete(routing, connection);
        if (GrpcRequests.isCall(routing.request())) {
            routing.next();
            return;
        }
        AtomicInteger ofConnection = requestsOf(connection);
        routing.addEndHandler(_ -> {
            if (ofConnection.getAndUpdate(open -> Math.max(0, open - 1)) > 0) {
                requests.decrementAndGet();
            }
        });
        if (requests.incrementAndGet() + ofConnection.incrementAndGet() > limit) {
            Problem problem =
                    Problem.overloaded("this node has too many requests; try again later, or at another node");
            exchanges.of(routing).measuredBy(rejected).end(problem);
        } else {
            routing.next();
        }
    }

    /** The end of a connection ends its requests too: Vert.x does not report the end of a response that closes it. */
    private AtomicInteger requestsOf(Channel connection) {
        AtomicInteger first = new AtomicInteger();
        AtomicInteger known = connection.attr(REQUESTS).setIfAbsent(first);
        if (known != null) {
            return known;
        }
        var _ = connection.closeFuture().addListener(_ -> requests.addAndGet(-first.getAndSet(0)));
        return first;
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
