package dev.paxoskv.node.server.port.http;

import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/**
 * Answers the requests that Vert.x cannot route, and closes their connections. Quarkus would log them as errors. They can
 * also skip the route that limits unread responses, so a client must not be able to send more of them.
 */
@Singleton
final class MalformedRequests {
    private final Exchanges exchanges;
    private final Recorder rejected;

    MalformedRequests(Exchanges exchanges) {
        this.exchanges = exchanges;
        rejected = exchanges.recorder("other");
    }

    void register(@Observes Router router) {
        router.route().order(Integer.MIN_VALUE).failureHandler(this::check);
        router.errorHandler(
                400, routing -> reject(routing, "the request is not valid; write each % in the path as %25"));
    }

    private void check(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        String path = request.path();
        if (request.authority() == null && request.version() != HttpVersion.HTTP_1_0) {
            reject(routing, "the request needs a valid Host header");
        } else if (path == null || !path.startsWith("/")) {
            reject(routing, "the path must start with /");
        } else {
            routing.next();
        }
    }

    private void reject(RoutingContext routing, String detail) {
        HttpServerRequest request = routing.request();
        if (!routing.response().ended() && !routing.response().closed()) {
            if (request.version() != HttpVersion.HTTP_2) {
                routing.response().putHeader(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            }
            exchanges.of(routing).measuredBy(rejected).end(Problem.badRequest(detail));
        }
        request.connection().close(); // after the response was written
    }
}
