package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.platform.network.GrpcRequests;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.api.rest.request.RequestTarget;
import dev.paxoskv.node.server.api.rest.request.ResourceFilters;
import dev.paxoskv.node.server.api.rest.token.TokenRoutes;
import dev.paxoskv.node.server.api.rest.v1.KeyRoutes;
import dev.paxoskv.node.server.api.rest.v1.WatchRoute;
import dev.paxoskv.node.server.api.rest.v1.admin.SnapshotRoute;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.SessionAttempt;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Dispatches the routes that cannot be resources of Quarkus REST, by the raw path; each says why. Answers unknown paths under
 * {@code /api} with a problem.
 *
 * <p>The process must set the system property {@value #ANY_URI} to {@code true} before the HTTP server starts. Otherwise the
 * server rejects paths that are not valid URIs with an empty 400 response, without a reason. Examples are paths with a
 * broken percent-escape, and paths with a bare {@code |}, <code>{</code> or {@code "}, which many clients send.
 */
@Singleton
public final class RawRoutes {
    /** The system property that allows every path. */
    public static final String ANY_URI = "vertx.disableURIValidation";

    /** Runs before the routes that match normalized paths, because these reject paths that cannot be normalized. */
    static final int FIRST = Integer.MIN_VALUE + 5;

    private static final String KEY = "{key}";

    /**
     * A row of the table.
     *
     * @param path as in the OpenAPI document
     * @param methods empty for all
     */
    private record Route(
            String path,
            Predicate<String> matches,
            List<String> methods,
            Recorder recorder,
            Consumer<Exchange> handler) {}

    private final List<Route> routes = new ArrayList<>();
    private final Exchanges exchanges;
    private final Recorder others;
    private final ClusterHeader cluster;

    RawRoutes(Services services, Exchanges exchanges) {
        this.exchanges = exchanges;
        others = exchanges.recorder("other");
        cluster = new ClusterHeader(services);
        KeyRoutes keys = new KeyRoutes(services);
        rest(KeyRoutes.PREFIX + KEY, "get", keys::get, "GET", "HEAD");
        rest(KeyRoutes.PREFIX + KEY, "put", keys::put, "PUT");
        rest(KeyRoutes.PREFIX + KEY, "delete", keys::delete, "DELETE");
        rest("/api/v1/watch", "watch", new WatchRoute(services)::watch, "GET");
        rest("/api/v1/admin/snapshot", "snapshot", new SnapshotRoute(services)::send, "GET");
        TokenRoutes tokens = new TokenRoutes(services);
        token(TokenRoutes.KEY + KEY, "get", tokens::get, "GET");
        token(TokenRoutes.KEY + KEY, "write", tokens::write, "POST", "PUT");
        token(TokenRoutes.KEY + KEY, "write", TokenRoutes::rejectMethod);
        token("/kvstore_next", "next", tokens::nextToken);
        token("/kvstore_keys", "keys", tokens::listKeys);
    }

    private void rest(String path, String operation, Consumer<Exchange> handler, String... methods) {
        String start = path.replace(KEY, "");
        Predicate<String> matches = path.endsWith(KEY) ? raw -> raw.startsWith(start) : path::equals;
        routes.add(new Route(path, matches, List.of(methods), exchanges.recorder(operation), handler));
    }

    private void token(String path, String operation, Consumer<Exchange> handler, String... methods) {
        String start = path.replace(KEY, "");
        routes.add(new Route(
                path,
                raw -> raw.startsWith(start),
                List.of(methods),
                exchanges.recorder("token", operation),
                exchange -> handler.accept(exchange.withTextErrors())));
    }

    /** The methods and paths of these routes, as in the OpenAPI document: without HEAD, and with GET for all methods. */
    List<String> operations() {
        return routes.stream()
                .flatMap(route -> (route.methods.isEmpty() ? List.of("GET") : route.methods)
                        .stream().filter(method -> !method.equals("HEAD")).map(method -> method + " " + route.path))
                .toList();
    }

    void register(@Observes Router router) {
        router.route().order(FIRST).handler(this::dispatch);
        router.route("/api/*")
                .order(Integer.MAX_VALUE)
                .handler(routing -> exchanges
                        .of(routing)
                        .measuredBy(others)
                        .end(Problem.noResource(
                                RequestTarget.pathOf(routing.request().uri()))));
    }

    private void dispatch(RoutingContext routing) {
        String path = pathOf(routing.request().uri());
        if (path.startsWith("/api/") || path.startsWith("/kvstore")) {
            // without it, a proxy may answer a linearizable read from its cache
            routing.response().putHeader(HttpHeaderNames.CACHE_CONTROL, "no-cache");
        }
        if (path.startsWith("/api/") && !cluster.admits(routing)) {
            exchanges.of(routing).measuredBy(others).end(Problem.wrongCluster());
            return;
        }
        String method = routing.request().method().name();
        if (routing.request().headers().contains(SessionAttempt.ID)
                && !GrpcRequests.isCall(routing.request())
                && !writesKeys(method, path)) {
            exchanges
                    .of(routing)
                    .measuredBy(others)
                    .end(Problem.badRequest(
                            "only puts, deletes and transactions of keys support the header X-KV-Once"));
            return;
        }
        for (Route route : routes) {
            if ((route.methods.isEmpty() || route.methods.contains(method)) && route.matches.test(path)) {
                serve(route, exchanges.of(routing));
                return;
            }
        }
        List<Route> ofPath =
                routes.stream().filter(route -> route.matches.test(path)).toList();
        if (ofPath.isEmpty()) {
            routing.next();
            return;
        }
        List<String> allowed =
                ofPath.stream().flatMap(route -> route.methods.stream()).toList();
        routing.response().putHeader(HttpHeaderNames.ALLOW, String.join(", ", allowed));
        exchanges
                .of(routing)
                .measuredBy(ofPath.getFirst().recorder)
                .end(Problem.methodNotAllowed(method, String.join(" ", allowed)));
    }

    /** Whether a route reads the header of a client session. No other one may ignore it, because its client retries. */
    private static boolean writesKeys(String method, String path) {
        return switch (method) {
            case "PUT" -> path.startsWith(KeyRoutes.PREFIX) || path.startsWith(TokenRoutes.KEY);
            case "DELETE" -> path.startsWith(KeyRoutes.PREFIX) || path.equals(KeyRoutes.COLLECTION);
            case "POST" -> path.equals(ResourceFilters.TRANSACTIONS) || path.startsWith(TokenRoutes.KEY);
            default -> false;
        };
    }

    private static void serve(Route route, Exchange exchange) {
        try {
            route.handler.accept(exchange.measuredBy(route.recorder));
        } catch (RuntimeException e) {
            exchange.fail(e);
        }
    }

    /** A request for the collection that has a key as a parameter is one for this key. */
    private static String pathOf(String uri) {
        String path = RequestTarget.pathOf(uri);
        boolean namesKey = path.equals(KeyRoutes.COLLECTION) && hasParameter(uri, RequestTarget.KEY_BASE64);
        return namesKey ? KeyRoutes.PREFIX : path;
    }

    private static boolean hasParameter(String uri, String name) {
        return uri.contains("?" + name + "=") || uri.contains("&" + name + "=");
    }
}
