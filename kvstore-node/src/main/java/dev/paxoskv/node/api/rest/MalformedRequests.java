package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.replica.KeyValueService;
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
    private final KeyValueService service;
    private final Recorder rejected;

    MalformedRequests(KeyValueService service, RequestMetrics metrics) {
        this.service = service;
        rejected = metrics.recorder("rest", "other");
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
        Exchange exchange = new Exchange(routing, rejected);
        if (!exchange.isOver() && request.version() != HttpVersion.HTTP_2) {
            routing.response().putHeader(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
        exchange.end(Problem.badRequest(detail), service.status());
        request.connection().close(); // after the response was written
    }
}
