package dev.paxoskv.node.server.api.rest.v1;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.admission.CredentialCheck;
import dev.paxoskv.node.server.api.rest.request.ChunkWriter;
import dev.paxoskv.node.server.api.rest.request.Exchange;
import dev.paxoskv.node.server.api.rest.request.Problem;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Subscription;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Reply;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A stream of Server-Sent Events: one for each revision with changes. While nothing changes, the stream sends the revision of
 * the store at intervals. Runs on the event loop of the request.
 */
final class WatchSending implements Subscription.Client<Void> {
    private static final long QUIET_MILLIS = 15_000;

    private final Exchange exchange;
    private final HttpServerResponse response;
    private final ChunkWriter writer;
    private final Services services;
    private final Subscription<Void> subscription;
    private final CredentialCheck.Pass pass;
    private boolean quiet = true;
    private boolean asked;

    /** The event of a revision that is being sent in parts. */
    private @Nullable RevisionEvent large;

    WatchSending(Exchange exchange, Services services) {
        this.exchange = exchange;
        this.services = services;
        response = exchange.response();
        writer = new ChunkWriter(exchange);
        subscription = services.watching().open(exchange.context(), exchange::onEventLoop, this);
        pass = exchange.endsWithCredentials(this::interrupt);
    }

    /** Clients give up after a problem event. After a plain end, they resume with their current credentials. */
    private void interrupt(String reason) {
        if (exchange.isOver()) {
            return;
        }
        subscription.sendResumePoints();
        subscription.close();
        response.end(large == null ? ": " + reason + "\n\n" : "");
    }

    void start(WatchRequest request, long storeRevision) {
        exchange.context().ended(Outcome.OK); // the request is counted here: the stream may take days
        // after an error of the connection, the end handlers have run although the response is still open
        if (exchange.isOver() || exchange.context().isCanceled()) {
            exchange.end(503);
            return;
        }
        response.setChunked(true)
                .putHeader(HttpHeaderNames.CONTENT_TYPE, "text/event-stream")
                .putHeader(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .putHeader("X-Accel-Buffering", "no") // nginx would hold events back
                .putHeader("X-KV-Revision", Long.toString(storeRevision));
        writer.onReady(subscription::send);
        services.status()
                .genesis()
                .ifPresent(genesis ->
                        response.putHeader("X-KV-Cluster-Id", genesis.cluster().toString()));
        services.watching().onLeaderLoss(exchange.context(), () -> interrupt("this node has no leader"));
        Watcher watcher = subscription.watch(request, 0);
        long millis = Math.min(
                QUIET_MILLIS, services.watching().progressRule().interval().toMillis());
        Future<?> timer = PeriodicTasks.repeatOn(
                exchange.connection().loop(),
                "watch progress",
                Duration.ofMillis(millis),
                () -> reportIfQuiet(watcher));
        exchange.scope().onEnd(() -> timer.cancel(false));
        progress(0, Math.max(1, request.revision() - 1)); // the client can resume before the first change
    }

    private void reportIfQuiet(Watcher watcher) {
        if (quiet && !asked) {
            asked = true;
            subscription.report(List.of(watcher), 0);
        }
        quiet = true;
    }

    @Override
    public boolean isReady() {
        return !exchange.isOver() && pass.check() && writer.isReady();
    }

    @Override
    public void events(Watcher watcher, List<KeyChange> changes, long storeRevision) {
        int from = 0;
        for (int i = 1; i <= changes.size(); i++) {
            long revision = changes.get(from).version().modRevision();
            if (i == changes.size() || changes.get(i).version().modRevision() != revision) {
                part(watcher, changes.subList(from, i), revision, true);
                from = i;
            }
        }
    }

    @Override
    public void part(Watcher watcher, List<KeyChange> changes, long revision, boolean last) {
        quiet = false;
        RevisionEvent event = large == null ? new RevisionEvent(revision, subscription.timeOf(revision)) : large;
        large = last ? null : event;
        writer.write(event.add(changes, last));
    }

    @Override
    public void progress(long id, long revision) {
        asked = false;
        writer.write(Buffer.buffer(
                revision == 0
                        ? ":\n\n"
                        : "event: progress\nid: " + revision + "\ndata: {\"revision\":\"" + revision + "\"}\n\n"));
    }

    @Override
    public void canceled(Watcher watcher, long compactRevision, String reason) {
        ErrorCode rejection = watcher.rejection();
        Problem problem = compactRevision == 0
                ? Problem.overloaded(reason)
                : Problem.of(new Reply.Failure(ErrorCode.COMPACTED, 0));
        if (rejection == ErrorCode.PERMISSION_DENIED) {
            problem = Problem.denied(exchange.context().deniedWatch(watcher.request(), "403"));
        } else if (rejection != null) {
            problem = Problem.denied(rejection);
        }
        String document = problem.document(services.status());
        response.end("event: problem\ndata: " + document + "\n\n");
    }

    @Override
    public void stopped() {
        response.end();
    }
}
