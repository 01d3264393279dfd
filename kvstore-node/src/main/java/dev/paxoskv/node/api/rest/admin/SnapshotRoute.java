package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.api.rest.request.Parameters;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.api.rest.request.RequestTarget;
import dev.paxoskv.node.replica.SnapshotService;
import dev.paxoskv.node.snapshot.SnapshotFormat;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.function.Consumer;

/** {@code GET /api/v1/admin/snapshot}: the whole store as one stream, in the format of snapshot files. */
@Singleton
public final class SnapshotRoute {
    public static final String PATH = "/api/v1/admin/snapshot";

    private final SnapshotService snapshots;
    private final ClientStore service;
    private final HttpWorkers workers;
    private final Recorder recorder;

    SnapshotRoute(SnapshotService snapshots, ClientStore service, HttpWorkers workers, RequestMetrics metrics) {
        this.snapshots = snapshots;
        this.service = service;
        this.workers = workers;
        recorder = metrics.recorder("rest", "snapshot");
    }

    /** Serves a request for a snapshot. */
    public void handle(RoutingContext routing) {
        Exchange exchange = new Exchange(routing, recorder);
        HttpMethod method = routing.request().method();
        if (!method.equals(HttpMethod.GET)) {
            exchange.response().putHeader(HttpHeaderNames.ALLOW, "GET");
            exchange.end(Problem.methodNotAllowed(method.name(), "GET"), service.status());
            return;
        }
        Consumer<Throwable> reject =
                failure -> exchange.end(Exchange.logged(Problem.ofRead(failure), failure), service.status());
        exchange.attempt(
                () -> exchange.when(
                        service.administer("read a snapshot"),
                        _ -> exchange.when(
                                snapshots.snapshot(newestFormat(routing)),
                                snapshot -> new SnapshotSending(exchange, workers, snapshot).start(),
                                reject),
                        reject),
                reject);
    }

    /** A client that names no format gets the first one, because older command lines read no other. */
    private static SnapshotFormat newestFormat(RoutingContext routing) {
        String number = RequestTarget.of(routing.request().uri()).text("max_format");
        return SnapshotFormat.upTo(Parameters.positive("max_format", number, SnapshotFormat.BY_KEY.number()));
    }
}
