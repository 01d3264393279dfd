package dev.paxoskv.node.api.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.Problem;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.watch.Change;
import dev.paxoskv.node.watch.Item;
import dev.paxoskv.node.watch.LargeRevision;
import dev.paxoskv.node.watch.Outbox;
import dev.paxoskv.node.watch.ProgressRequest;
import dev.paxoskv.node.watch.WatchRequest;
import dev.paxoskv.node.watch.Watcher;
import dev.paxoskv.node.watch.Watches;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream of Server-Sent Events: one for each revision with changes, as fast as the client reads. While nothing changes,
 * the stream sends the revision of the store at intervals. Runs on the event loop of the request.
 */
final class WatchSending {
    private static final long QUIET_MILLIS = 15_000;

    private final Exchange exchange;
    private final Watches watches;
    private final ClientStore service;
    private final Principal client;
    private final WatchRequest request;
    private final Outbox<Void> outbox;
    private @Nullable Watcher watcher;
    private long timer;
    private boolean quiet = true;
    private boolean asked;

    /** A revision that is being sent in parts. Nothing else is sent meanwhile. */
    private @Nullable Parts parts;

    private boolean reading;
    private boolean over;

    private record Parts(LargeRevision revision, RevisionEvent event) {
        Parts(LargeRevision revision) {
            this(revision, new RevisionEvent(revision.revision()));
        }
    }

    WatchSending(Exchange exchange, Watches watches, ClientStore service, WatchRequest request) {
        this.exchange = exchange;
        this.watches = watches;
        this.service = service;
        client = service.client();
        this.request = request;
        outbox = watches.open(() -> exchange.onEventLoop(this::send));
    }

    /** Starts the response. */
    void start(long storeRevision) {
        exchange.ended(Outcome.OK); // the request is recorded here: the stream may take days
        if (exchange.isOver()) {
            watches.close(outbox);
            return;
        }
        exchange.response().closeHandler(_ -> end());
        exchange.response()
                .setChunked(true)
                .putHeader(HttpHeaderNames.CONTENT_TYPE, "text/event-stream")
                .putHeader(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .putHeader("X-Accel-Buffering", "no") // nginx would hold events back
                .putHeader("X-KV-Revision", Long.toString(storeRevision));
        write(progressEvent(Math.max(1, request.revision() - 1))); // the client can resume before the first change
        watcher = watches.watch(request, client, outbox, 0);
        timer = exchange.vertx().setPeriodic(QUIET_MILLIS, _ -> reportIfQuiet());
    }

    private void reportIfQuiet() {
        if (quiet && !asked && watcher != null) {
            asked = true;
            watches.report(new ProgressRequest(List.of(watcher), 0));
        }
        quiet = true;
    }

    private void send() {
        while (!over && !reading) {
            if (exchange.response().writeQueueFull()) {
                exchange.response().drainHandler(_ -> send());
                return;
            }
            if (parts != null) {
                readPart(parts);
                return;
            }
            Item<Void> item = outbox.take();
            if (item == null) {
                return;
            }
            send(item);
        }
    }

    private void send(Item<Void> item) {
        switch (item) {
            case Item.Events<Void> events -> {
                quiet = false;
                send(events.changes());
            }
            case Item.Progress<Void> progress -> {
                asked = false;
                write(progress.revision() == 0 ? ":\n\n" : progressEvent(progress.revision()));
            }
            case Item.Canceled<Void> canceled -> {
                write("event: problem\ndata: " + problem(canceled).toJson(service.status()) + "\n\n");
                finish();
            }
            case Item.End<Void> _ -> finish();
            case Item.Large<Void>(LargeRevision revision) -> parts = new Parts(revision);
            case Item.Message<Void> _ -> {}
        }
    }

    private void readPart(Parts of) {
        reading = true;
        of.revision.read(
                changes -> exchange.onEventLoop(() -> sendPart(of, changes)), () -> exchange.onEventLoop(this::finish));
    }

    private void sendPart(Parts of, List<Change> changes) {
        reading = false;
        if (!over) {
            quiet = false;
            boolean last = of.revision.isFinished();
            exchange.response().write(of.event.add(changes, last));
            parts = last ? null : of;
            send();
        }
    }

    private Problem problem(Item.Canceled<Void> canceled) {
        ErrorCode rejection = canceled.watcher().rejection();
        if (rejection != null) {
            return Problem.denied(rejection);
        }
        return canceled.compactRevision() == 0
                ? Problem.overloaded(canceled.reason())
                : Problem.of(new Reply.Failure(ErrorCode.COMPACTED, watches.revision()));
    }

    private static String progressEvent(long revision) {
        return "event: progress\nid: " + revision + "\ndata: {\"revision\":\"" + revision + "\"}\n\n";
    }

    /** Sends an event for each revision. */
    private void send(List<Change> changes) {
        int from = 0;
        for (int i = 1; i <= changes.size(); i++) {
            long revision = changes.get(from).version().modRevision();
            if (i == changes.size() || changes.get(i).version().modRevision() != revision) {
                exchange.response().write(new RevisionEvent(revision).add(changes.subList(from, i), true));
                from = i;
            }
        }
    }

    private void write(String text) {
        exchange.response().write(Buffer.buffer(text.getBytes(UTF_8)));
    }

    private void finish() {
        if (!over) {
            end();
            exchange.response().end();
        }
    }

    private void end() {
        if (!over) {
            over = true;
            exchange.vertx().cancelTimer(timer);
            if (watcher != null) {
                watches.cancel(watcher);
            }
            watches.close(outbox);
        }
    }
}
