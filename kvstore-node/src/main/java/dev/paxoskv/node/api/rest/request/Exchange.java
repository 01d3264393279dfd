package dev.paxoskv.node.api.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.api.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.NodeStatus;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A request and its response. Runs on the request's event loop, and moves results from other threads there. Drops the
 * response if the client has disconnected.
 */
public final class Exchange {

    public static final String TEXT = "text/plain; charset=utf-8";

    private static final Logger LOG = Logger.getLogger(Exchange.class);

    private final RoutingContext routing;
    private final Context eventLoop;
    private final Recorder recorder;
    private final long started = System.nanoTime();
    private @Nullable CompletableFuture<?> awaited;

    public Exchange(RoutingContext routing, Recorder recorder) {
        this.routing = routing;
        this.recorder = recorder;
        eventLoop = routing.vertx().getOrCreateContext();
    }

    public HttpServerRequest request() {
        return routing.request();
    }

    public HttpServerResponse response() {
        return routing.response();
    }

    public Vertx vertx() {
        return routing.vertx();
    }

    public boolean isHead() {
        return request().method().equals(HttpMethod.HEAD);
    }

    public void onEventLoop(Runnable part) {
        eventLoop.runOnContext(_ -> part.run());
    }

    /** Continues with the value of a future, on the event loop: the thread that completes the future belongs to the protocol. */
    public <V> void when(CompletableFuture<V> future, Consumer<V> next, Consumer<Throwable> failed) {
        awaited = future;
        routing.addEndHandler(end -> {
            if (end.failed()) {
                future.cancel(false); // the client has disconnected
            }
        });
        var _ = future.whenComplete((value, failure) -> onEventLoop(() -> {
            if (future.isCancelled()) {
                ended(Outcome.CANCELED);
            } else if (failure == null) {
                attempt(() -> next.accept(value), failed);
            } else {
                failed.accept(failure);
            }
        }));
    }

    /** Runs a step of the request; an exception fails the request. */
    public void attempt(Runnable part, Consumer<Throwable> failed) {
        try {
            part.run();
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }

    public void end(int status, String contentType, Buffer body) {
        if (!isOver()) {
            response().setStatusCode(status).putHeader(HttpHeaderNames.CONTENT_TYPE, contentType);
            send(body);
        }
        ended(Outcome.OK);
    }

    /** Sends a response without a body, and so without a Content-Type. */
    public void end(int status) {
        if (!isOver()) {
            response().setStatusCode(status).end();
        }
        ended(Outcome.OK);
    }

    /**
     * Sends plain text instead of a problem document, for the token routes. They use 503 for "not executed" and 504 for
     * "outcome unknown", and nothing in between.
     */
    public void endAsText(Problem problem) {
        Problem known = problem.status() == 429
                ? new Problem(503, problem.code(), problem.detail(), problem.effect())
                : problem;
        endAs(known, TEXT, Buffer.buffer(known.detail()));
    }

    public void end(Problem problem, NodeStatus node) {
        endAs(problem, Problem.MEDIA_TYPE, problem.toJson(node).toBuffer());
    }

    private void endAs(Problem problem, String contentType, Buffer body) {
        if (!isOver()) {
            response().setStatusCode(problem.status()).putHeader(HttpHeaderNames.CONTENT_TYPE, contentType);
            if (problem.isPassing()) {
                response().putHeader(HttpHeaderNames.RETRY_AFTER, Problem.RETRY_AFTER);
            }
            if (problem.status() == 401) {
                response().putHeader(HttpHeaderNames.WWW_AUTHENTICATE, Problem.CHALLENGE);
            }
            send(body);
        }
        ended(problem.outcome());
    }

    private void send(Buffer body) {
        if (isHead()) {
            response().putHeader(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.length()));
            response().end();
        } else {
            response().end(body);
        }
    }

    public boolean isOver() {
        return response().ended() || response().closed();
    }

    public void ended(Outcome outcome) {
        recorder.record(outcome, started, () -> KeyValueService.stages(awaited));
    }

    /** Logs a failure that is a bug; rejected requests are not logged. */
    public static Problem logged(Problem problem, Throwable failure) {
        if (problem.status() == 500) {
            LOG.error("Internal error in an HTTP request", failure);
        }
        return problem;
    }

    public static Buffer text(String text) {
        return Buffer.buffer(text.getBytes(UTF_8));
    }
}
