package dev.paxoskv.node.api.rest.admin;

import dev.paxoskv.node.api.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.api.rest.request.Exchange;
import dev.paxoskv.node.api.rest.request.HttpWorkers;
import dev.paxoskv.node.replica.SnapshotHandle;
import dev.paxoskv.node.snapshot.SnapshotStream;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot in parts, as fast as the client reads. Only one part is in memory, regardless of the size of the store.
 * Workers create the parts, and the event loop sends them, one at a time. A client that reads nothing for a minute is
 * disconnected, because an open snapshot uses disk space.
 */
final class SnapshotSending {
    private static final Logger LOG = Logger.getLogger(SnapshotSending.class);
    private static final long PATIENCE_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final Exchange exchange;
    private final HttpWorkers workers;
    private final SnapshotHandle snapshot;
    private final SnapshotStream stream;
    private boolean making;
    private boolean over;

    SnapshotSending(Exchange exchange, HttpWorkers workers, SnapshotHandle snapshot) {
        this.exchange = exchange;
        this.workers = workers;
        this.snapshot = snapshot;
        this.stream = new SnapshotStream(snapshot);
    }

    /** Starts to send. Runs on the event loop, like everything here except the creation of a part. */
    void start() {
        if (exchange.isOver()) {
            end(Outcome.REJECTED);
            return;
        }
        exchange.response().closeHandler(_ -> gone());
        String name = "paxoskv-" + snapshot.header().genesis().cluster() + "-"
                + snapshot.header().revision() + ".snapshot";
        exchange.response()
                .setChunked(true)
                .putHeader(HttpHeaderNames.CONTENT_TYPE, "application/octet-stream")
                .putHeader(HttpHeaderNames.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"")
                .putHeader("X-KV-Revision", Long.toString(snapshot.header().revision()));
        nextPart();
    }

    private void nextPart() {
        if (over) {
            return;
        }
        making = true;
        exchange.attempt(() -> workers.run(this::makePart), _ -> cutOff());
    }

    private void makePart() {
        byte @Nullable [] part;
        try {
            part = stream.next();
        } catch (RuntimeException e) {
            LOG.error("Cannot read a snapshot", e);
            exchange.onEventLoop(this::cutOff);
            return;
        }
        exchange.onEventLoop(() -> send(part));
    }

    private void send(byte @Nullable [] part) {
        making = false;
        if (exchange.isOver()) {
            end(Outcome.REJECTED);
        } else if (part == null) {
            exchange.response().end();
            end(Outcome.OK);
        } else {
            exchange.response().write(Buffer.buffer(part));
            continueWhenWritable();
        }
    }

    private void continueWhenWritable() {
        if (!exchange.response().writeQueueFull()) {
            nextPart();
            return;
        }
        long timer = exchange.vertx().setTimer(PATIENCE_MILLIS, _ -> cutOff());
        exchange.response().drainHandler(_ -> {
            if (exchange.vertx().cancelTimer(timer)) {
                nextPart();
            }
        });
    }

    /** The client has disconnected. If a worker is creating a part, its next step notices it. */
    private void gone() {
        if (!making) {
            end(Outcome.REJECTED);
        }
    }

    /** An incomplete snapshot must not look complete, so the connection is closed before the end of the response. */
    private void cutOff() {
        making = false;
        exchange.response().reset();
        end(Outcome.REJECTED);
    }

    private void end(Outcome outcome) {
        if (!over) {
            over = true;
            snapshot.close();
            exchange.ended(outcome);
        }
    }
}
