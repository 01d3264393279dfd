package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.admin.SnapshotRoute;
import dev.paxoskv.node.api.rest.request.Awaited;
import dev.paxoskv.node.api.rest.request.DeprecatedNames;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.api.rest.token.TokenRoutes;
import dev.paxoskv.node.api.rest.v1.KeyRoutes;
import dev.paxoskv.node.api.rest.v1.TxnRoute;
import dev.paxoskv.node.api.rest.v1.WatchRoute;
import dev.paxoskv.node.replica.KeyValueService;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/**
 * Routes requests whose path contains a key by the raw path, before Vert.x normalizes it. Answers unknown paths under
 * {@code /api} with a problem. Quarkus REST serves the other paths.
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
    public static final int FIRST = Integer.MIN_VALUE + 5;

    private static final int LAST = Integer.MAX_VALUE;

    private final TokenRoutes tokens;
    private final KeyRoutes keys;
    private final SnapshotRoute snapshot;
    private final TxnRoute txn;
    private final WatchRoute watch;
    private final KeyValueService service;
    private final Recorder others;

    RawRoutes(
            TokenRoutes tokens,
            KeyRoutes keys,
            SnapshotRoute snapshot,
            TxnRoute txn,
            WatchRoute watch,
            KeyValueService service,
            RequestMetrics metrics) {
        this.tokens = tokens;
        this.keys = keys;
        this.snapshot = snapshot;
        this.txn = txn;
        this.watch = watch;
        this.service = service;
        others = metrics.recorder("rest", "other");
    }

    void register(@Observes Router router) {
        router.route().order(FIRST).handler(this::dispatch);
        router.route("/api/*").order(LAST).handler(this::reject);
    }

    private void dispatch(RoutingContext routing) {
        String uri = routing.request().uri();
        String path = RequestTarget.pathOf(uri);
        if (path.startsWith("/api/") || path.startsWith(TokenRoutes.PREFIX)) {
            // without it, a proxy may answer a linearizable read from its cache
            routing.response().putHeader(HttpHeaderNames.CACHE_CONTROL, "no-cache");
        }
        if (path.startsWith(TokenRoutes.PREFIX)) {
            if (!tokens.handle(routing, path)) {
                passOn(routing);
            }
        } else if (path.startsWith(KeyRoutes.PREFIX) || isKeyAsParameter(uri, path)) {
            keys.handle(routing);
        } else if (path.equals(SnapshotRoute.PATH)) {
            snapshot.handle(routing);
        } else if (path.equals(TxnRoute.PATH)) {
            txn.handle(routing);
        } else if (path.equals(WatchRoute.PATH)) {
            watch.handle(routing);
        } else {
            passOn(routing);
        }
    }

    private void passOn(RoutingContext routing) {
        Awaited.follow(routing);
        routing.next();
    }

    private static boolean isKeyAsParameter(String uri, String path) {
        return path.equals(KeyRoutes.COLLECTION)
                && (hasParameter(uri, KeyRoutes.KEY_PARAMETER) || hasParameter(uri, DeprecatedNames.KEY_PARAMETER));
    }

    private static boolean hasParameter(String uri, String name) {
        return uri.contains("?" + name + "=") || uri.contains("&" + name + "=");
    }

    private void reject(RoutingContext routing) {
        new Exchange(routing, others)
                .end(Problem.noResource(RequestTarget.pathOf(routing.request().uri())), service.status());
    }
}
