package dev.paxoskv.node.api.rest.request;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
    private final int limit;
    private final BodyBudget budget;
    private final Consumer<byte[]> whole;
    private final Consumer<Problem> rejected;
    private Buffer body = Buffer.buffer();
    private long seen;
    private long taken;

    private @Nullable Long deadline;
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
            RoutingContext routing, int limit, BodyBudget budget, Consumer<byte[]> whole, Consumer<Problem> rejected) {
        this.routing = routing;
        this.request = routing.request();
        this.limit = limit;
        this.budget = budget;
        this.whole = whole;
        this.rejected = rejected;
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
        request.exceptionHandler(_ -> drop());
        request.endHandler(_ -> end());
        if (asks) {
            request.response().writeContinue();
        }
        request.resume();
        if (state != State.ENDED) {
            deadline = routing.vertx().setTimer(budget.arrival().toMillis(), _ -> late());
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
        } else if (budget.take(chunk.length())) {
            taken += chunk.length();
            body.appendBuffer(chunk);
        } else {
            discard(Problem.overloaded("too many bodies arrive at once; try again later, or at another node"));
        }
    }

    private void discard(Problem why) {
        release();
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
        finish();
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
        finish();
        if (was == State.READING) {
            whole.accept(bytes);
        } else if (was == State.DISCARDING) {
            rejected.accept(problem);
        }
    }

    /** The connection broke, or the data was not HTTP, so there is no client to respond to. */
    private void drop() {
        if (state != State.ENDED) {
            finish();
        }
    }

    private void finish() {
        state = State.ENDED;
        if (deadline != null) {
            routing.vertx().cancelTimer(deadline);
        }
        release();
    }

    private void release() {
        budget.giveBack(taken);
        taken = 0;
        body = Buffer.buffer();
    }
}
