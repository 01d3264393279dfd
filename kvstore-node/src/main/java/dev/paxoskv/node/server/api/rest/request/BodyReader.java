package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.ArrivingBody;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.replica.request.Limit;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;

/**
 * Reads the body of a request with any Content-Type, up to a limit. If the body ends before its announced length, neither
 * consumer is called, and nothing is changed. A body that takes too long is rejected.
 *
 * <p>Runs on the request's event loop.
 */
public final class BodyReader {

    private final RoutingContext routing;
    private final HttpServerRequest request;
    private final Scope scope;
    private final int limit;
    private final BodyBudget budget;
    private final Consumer<byte[]> whole;
    private final Consumer<Problem> rejected;
    private final ClientConnection connection;
    private final ArrivingBody body;

    /**
     * Prepares to read the body of a request.
     *
     * @param whole receives the complete body
     * @param rejected receives the reason for a rejection
     */
    public BodyReader(
            RoutingContext routing,
            Scope call,
            int limit,
            BodyBudget budget,
            Consumer<byte[]> whole,
            Consumer<Problem> rejected) {
        this.routing = routing;
        this.request = routing.request();
        this.limit = limit;
        this.budget = budget;
        this.whole = whole;
        this.rejected = rejected;
        scope = call.child();
        connection = ClientConnection.of(HttpChannels.of(request.connection()));
        body = new ArrivingBody(connection, request.streamId(), scope, budget.memory(), limit, announcedLength());
    }

    /** Starts to read. */
    public void begin() {
        boolean asks = HttpHeaderValues.CONTINUE.toString().equalsIgnoreCase(request.getHeader(HttpHeaderNames.EXPECT));
        long announced = announcedLength();
        if (announced > limit && (asks || announced > ArrivingBody.LONGEST_DISCARDED)) {
            rejectUnread(Problem.bodyTooLarge(limit));
            return;
        }
        if (announced == 0) {
            whole.accept(new byte[0]);
            return;
        }
        request.handler(this::chunk);
        request.exceptionHandler(_ -> scope.end()); // there is no client to respond to
        request.endHandler(_ -> arrived());
        if (asks) {
            request.response().writeContinue();
        }
        request.resume();
        if (!scope.hasEnded()) {
            connection.arrivals().limit(scope, budget.memory().arrival(), this::late);
        }
    }

    /** Returns 0 if there is no body; -1 if its length is unknown. */
    private long announcedLength() {
        String length = request.getHeader(HttpHeaderNames.CONTENT_LENGTH);
        if (length == null) {
            return request.getHeader(HttpHeaderNames.TRANSFER_ENCODING) == null && !isHttp2() ? 0 : -1;
        }
        return ArrivingBody.announced(length);
    }

    private boolean isHttp2() {
        return request.version() == HttpVersion.HTTP_2;
    }

    private void chunk(Buffer chunk) {
        if (!scope.hasEnded() && !body.add(chunk.length(), chunk::getBytes)) {
            rejectUnread(Problem.bodyTooLarge(limit));
        }
    }

    private void late() {
        if (!scope.hasEnded()) {
            rejectUnread(Problem.bodyTooSlow(budget.memory().arrival().toSeconds()));
        }
    }

    /** Stops the client from sending the rest. Over HTTP/2, the connection stays open for its other requests. */
    private void rejectUnread(Problem why) {
        scope.end();
        HttpServerResponse response = request.response();
        if (isHttp2()) {
            routing.addEndHandler().onSuccess(_ -> response.reset(Http2Error.NO_ERROR.code()));
        } else {
            response.putHeader(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            routing.addEndHandler(_ -> request.connection().close());
        }
        rejected.accept(why);
    }

    private void arrived() {
        if (body.needsTurn()) {
            var context = routing.vertx().getOrCreateContext();
            body.awaitTurn(() -> context.runOnContext(_ -> end()));
        } else {
            end();
        }
    }

    private void end() {
        byte[] bytes = body.take();
        if (scope.end()) {
            switch (body.state()) {
                case ACCEPTED -> whole.accept(bytes);
                case TOO_LARGE -> rejected.accept(Problem.bodyTooLarge(limit));
                case NO_MEMORY -> rejected.accept(Problem.of(Limit.REQUEST_BYTES.rejection()));
            }
        }
    }
}
