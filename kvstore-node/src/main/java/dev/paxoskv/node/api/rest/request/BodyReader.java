package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.scope.Scope;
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

    /**
     * A body over the limit is read up to this size, because many clients read a response only after they have sent the
     * whole body.
     */
    private static final long LONGEST_DISCARDED = 64L << 20;

    private final RoutingContext routing;
    private final HttpServerRequest request;
    private final Scope scope;
    private final int limit;
    private final BodyBudget budget;
    private final Consumer<byte[]> whole;
    private final Consumer<Problem> rejected;
    private Buffer body = Buffer.buffer();
    private long seen;

    private Problem problem = Problem.badRequest("");
    private State state = State.READING;

    private enum State {
        READING,
        DISCARDING,
        ENDED
    }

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
        scope = call.onEnd(() -> {
            state = State.ENDED;
            body = Buffer.buffer();
        });
    }

    /** Starts to read. */
    public void begin() {
        boolean asks = HttpHeaderValues.CONTINUE.toString().equalsIgnoreCase(request.getHeader(HttpHeaderNames.EXPECT));
        long announced = announcedLength();
        if (announced > limit && (asks || announced > LONGEST_DISCARDED)) {
            rejectUnread(Problem.bodyTooLarge(limit));
            return;
        }
        if (announced == 0) {
            whole.accept(new byte[0]);
            return;
        }
        request.handler(this::chunk);
        request.exceptionHandler(_ -> scope.end()); // there is no client to respond to
        request.endHandler(_ -> end());
        if (asks) {
            request.response().writeContinue();
        }
        request.resume();
        if (state != State.ENDED) {
            long deadline = routing.vertx().setTimer(budget.arrival().toMillis(), _ -> late());
            scope.onEnd(() -> routing.vertx().cancelTimer(deadline));
        }
    }

    /** Returns 0 if there is no body; -1 if its length is unknown. */
    private long announcedLength() {
        String length = request.getHeader(HttpHeaderNames.CONTENT_LENGTH);
        if (length == null) {
            return request.getHeader(HttpHeaderNames.TRANSFER_ENCODING) == null && !isHttp2() ? 0 : -1;
        }
        try {
            return Long.parseLong(length.strip());
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    private boolean isHttp2() {
        return request.version() == HttpVersion.HTTP_2;
    }

    private void chunk(Buffer chunk) {
        seen += chunk.length();
        switch (state) {
            case READING -> take(chunk);
            case DISCARDING -> {
                if (seen > LONGEST_DISCARDED) {
                    rejectUnread(Problem.bodyTooLarge(limit));
                }
            }
            case ENDED -> {
                // the client was told to stop
            }
        }
    }

    private void take(Buffer chunk) {
        if (seen > limit) {
            discard(Problem.bodyTooLarge(limit));
        } else if (scope.takeBytes(budget, chunk.length())) {
            body.appendBuffer(chunk);
        } else {
            discard(Problem.overloaded("too many bodies arrive at once; try again later, or at another node"));
        }
    }

    private void discard(Problem why) {
        scope.giveBack(budget, body.length());
        body = Buffer.buffer();
        problem = why;
        state = State.DISCARDING;
    }

    private void late() {
        if (state != State.ENDED) {
            rejectUnread(Problem.bodyTooSlow(budget.arrival().toSeconds()));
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

    private void end() {
        State was = state;
        byte[] bytes = body.getBytes();
        scope.end();
        if (was == State.READING) {
            whole.accept(bytes);
        } else if (was == State.DISCARDING) {
            rejected.accept(problem);
        }
    }
}
