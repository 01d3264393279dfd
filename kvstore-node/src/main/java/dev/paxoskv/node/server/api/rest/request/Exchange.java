package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.CredentialCheck;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.Denials;
import dev.paxoskv.node.server.service.Logins;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A request and its response, for guards, raw routes and resources alike. It holds the context for the services, and cancels
 * it if the client disconnects. Whatever writes the response runs on the event loop of the request.
 */
public final class Exchange {
    public static final String TEXT = "text/plain; charset=utf-8";

    static final String KEY = Exchange.class.getName();

    /** A client that has another member to try sends this header, and gets it back if it should do so. */
    private static final String FAILOVER = "X-KV-Failover";

    private static final int BULK_BYTES = 1 << 10;
    private static final Logger LOG = Logger.getLogger(Exchange.class);

    private final RoutingContext routing;
    private final Services services;
    private final BodyBudget budget;
    private final Context eventLoop;
    private final RequestContext context;
    private final ClientConnection connection;
    private final Scope scope;
    private final CallMemory memory;
    private volatile @Nullable Problem lapse;
    private boolean onlyReads;
    private boolean textErrors;

    Exchange(RoutingContext routing, Services services, BodyBudget budget) {
        this.routing = routing;
        this.services = services;
        this.budget = budget;
        eventLoop = routing.vertx().getOrCreateContext();
        HttpServerRequest request = routing.request();
        Logins logins = services.logins();
        context = logins.areAudited()
                ? logins.begin("rest", clientOf(request), request.method() + " " + request.uri())
                : new RequestContext();
        connection = ClientConnection.of(HttpChannels.of(request.connection())).reportingTo(services.rejections());
        // Vert.x does not report each end, such as that of a response that closes its connection
        scope = connection.scope().onEnd(this::ended);
        memory = connection.beginCall(request.streamId(), scope, budget.memory());
        context.on(this::onEventLoop)
                .from(request.remoteAddress())
                .within(scope)
                .in(memory);
        context.movable("true".equals(request.getHeader(FAILOVER)));
        routing.put(KEY, this).addEndHandler(_ -> scope.end());
    }

    private void ended() {
        if (!response().ended()) {
            context.cancel();
        }
        int status = response().getStatusCode();
        context.answered(Integer.toString(status), status == 401 || status == 403 || status == 421);
    }

    /** Ends with the response, or when the client disconnects. */
    public Scope scope() {
        return scope;
    }

    CallMemory memory() {
        return memory;
    }

    public ClientConnection connection() {
        return connection;
    }

    /**
     * Cancels a stream or a waiting request when the certificate or the token of its client lapses. On the event loop.
     *
     * @param end ends a response that has begun, for a reason
     */
    public CredentialCheck.Pass endsWithCredentials(Consumer<String> end) {
        return connection.credentials().guard(scope, context.tokenExpired(), reason -> {
            if (lapse == null && !isOver()) {
                lapse = leaveIfCertificateLapsed()
                        ? Problem.of(new RequestException(RequestException.Kind.NOT_SERVING, reason))
                        : Problem.denied(ErrorCode.INVALID_TOKEN);
                context.cancel();
                end.accept(reason);
            }
        });
    }

    /** Returns whether the certificate has lapsed. If so, this is the last request of a connection with HTTP/1.1. */
    public boolean leaveIfCertificateLapsed() {
        boolean lapsed = connection.credentials().certificateLapse() != null;
        if (lapsed && !connection.isMultiplexed()) {
            if (!response().headWritten()) {
                response().putHeader(HttpHeaderNames.CONNECTION, "close");
            }
            scope.onEnd(() -> request().connection().close());
        }
        return lapsed;
    }

    /** Returns the exchange of a request that has passed the guards. */
    public static Exchange of(RoutingContext routing) {
        return Objects.requireNonNull(routing.get(KEY), "the request has not passed the guards");
    }

    /** Returns the context of such a request. */
    public static RequestContext context(RoutingContext routing) {
        return of(routing).context;
    }

    public RequestContext context() {
        return context;
    }

    public RoutingContext routing() {
        return routing;
    }

    public HttpServerRequest request() {
        return routing.request();
    }

    public HttpServerResponse response() {
        return routing.response();
    }

    /** Parses the raw path and query. */
    public RequestTarget target() {
        return RequestTarget.of(request().uri());
    }

    /** Starts the timer of the request. */
    public Exchange measuredBy(Recorder recorder) {
        context.measuredBy(recorder);
        return this;
    }

    /** The request changes nothing, so no failure has an unknown outcome. */
    public Exchange onlyReads() {
        onlyReads = true;
        return this;
    }

    /** Errors are plain text, with 503 for "not executed" and 504 for "outcome unknown", and nothing in between. */
    public Exchange withTextErrors() {
        textErrors = true;
        return this;
    }

    /** Queues a task on the event loop. */
    public void onEventLoop(Runnable task) {
        eventLoop.runOnContext(_ -> task.run());
    }

    /** Continues with the whole body. Call it before other checks: many clients read no response until they have sent it. */
    public void readBody(int limit, Consumer<byte[]> next) {
        readBody(limit, body -> attempt(next, body, this::fail), this::end);
    }

    void readBody(int limit, Consumer<byte[]> next, Consumer<Problem> rejected) {
        // the token API, which alone has errors as text, promises to store a body unchanged
        Consumer<byte[]> whole = textErrors ? next : body -> decode(body, limit, next, rejected);
        Consumer<byte[]> arrived = this::chooseFlow;
        new BodyReader(routing, scope, limit, budget, arrived.andThen(whole), rejected).begin();
    }

    private void decode(byte[] body, int limit, Consumer<byte[]> next, Consumer<Problem> rejected) {
        byte[] content;
        try {
            content = ContentCoding.decode(request(), body, limit);
        } catch (ProblemException undecodable) {
            rejected.accept(undecodable.problem());
            return;
        }
        next.accept(content);
    }

    /** With HTTP/1.1, bulk work has a connection for each open request, which must not buy it as many shares. */
    private void chooseFlow(byte[] body) {
        if (body.length > BULK_BYTES && !connection.isMultiplexed()) {
            context.sharesTurnsOf(String.valueOf(request().remoteAddress().host()));
        }
    }

    /** Continues with the value of a future, on the event loop. A failure of either fails the request. */
    public <V> void when(CompletableFuture<V> future, Consumer<V> next) {
        when(future, next, this::fail);
    }

    /** The same with another handler of failures. */
    public <V> void when(CompletableFuture<V> future, Consumer<V> next, Consumer<Throwable> failed) {
        var _ = future.whenComplete((value, failure) -> {
            Runnable step = failure == null ? () -> attempt(next, value, failed) : () -> failed.accept(failure);
            if (eventLoop.equals(Vertx.currentContext())) {
                step.run();
            } else {
                onEventLoop(step);
            }
        });
    }

    private static <V> void attempt(Consumer<V> step, V value, Consumer<Throwable> failed) {
        try {
            step.accept(value);
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }

    /** Sends a response without a body, and so without a Content-Type. */
    public void end(int status) {
        if (!isOver()) {
            response().setStatusCode(status).end();
        }
        context.ended(Outcome.OK);
    }

    /** Sends a response with the status 200. */
    public void end(String contentType, Buffer body) {
        send(200, contentType, body);
        context.ended(Outcome.OK);
    }

    /** Sends an error. */
    public void end(Problem problem) {
        if (textErrors) {
            report(problem);
            send(problem.status() == 429 ? 503 : problem.status(), TEXT, Buffer.buffer(problem.detail()));
        } else {
            send(problem.status(), Problem.MEDIA_TYPE, Buffer.buffer(report(problem)));
        }
    }

    /** Sends the error for an exception. */
    public void fail(Throwable failure) {
        end(problemOf(failure));
    }

    /** Returns the error for an exception, and logs it if it is a bug. */
    public Problem problemOf(Throwable failure) {
        Problem interruption = lapse;
        if (interruption != null
                && (failure instanceof CancellationException || failure.getCause() instanceof CancellationException)) {
            return interruption;
        }
        services.rejections().count(failure);
        context.denied(Denials.of(failure));
        Problem problem = onlyReads ? Problem.ofRead(failure) : Problem.of(failure);
        if (problem.status() == 500) {
            LOG.error("Internal error in an HTTP request", failure);
        }
        return context.mayHaveTakenEffect() ? problem.afterEffect() : problem;
    }

    /** Counts an error, sets its headers, and returns its document. */
    String report(Problem problem) {
        context.ended(problem.outcome());
        if (!isOver() && problem.isPassing()) {
            response().putHeader(HttpHeaderNames.RETRY_AFTER, "1");
        } else if (!isOver() && problem.status() == 401) {
            // for Basic, a browser would open its own dialog over the page that sent the request
            boolean isFromPage = request().headers().contains("X-Requested-With");
            String schemes = isFromPage ? "Bearer" : "Basic realm=\"paxoskv\", Bearer";
            response().putHeader(HttpHeaderNames.WWW_AUTHENTICATE, schemes);
        }
        if (!isOver() && problem.status() == 503 && context.isMovable() && services.isObstructed()) {
            response().putHeader(FAILOVER, "true");
        }
        return problem.document(services.status());
    }

    private void send(int status, String contentType, Buffer body) {
        if (isOver()) {
            return;
        }
        response().setStatusCode(status).putHeader(HttpHeaderNames.CONTENT_TYPE, contentType);
        if (request().method().equals(HttpMethod.HEAD)) {
            response()
                    .putHeader(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.length()))
                    .end();
        } else {
            response().end(body);
        }
    }

    /** Whether the response has ended, or the client has disconnected. */
    public boolean isOver() {
        return response().ended() || response().closed();
    }

    /** The address of the client, for the audit log. */
    private static String clientOf(HttpServerRequest request) {
        SocketAddress client = request.remoteAddress();
        return client != null && client.isInetSocket()
                ? Hosts.join(client.host(), client.port())
                : String.valueOf(client);
    }
}
