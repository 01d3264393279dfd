package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.service.Parts;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * Sends a large answer in parts, as fast as the client reads. A client that is too slow is disconnected, because the answer
 * keeps an old state of the store. Runs on the event loop.
 *
 * @param <T> the type of a part
 */
public abstract class ChunkedAnswer<T> {
    private final Exchange exchange;
    private final ChunkWriter writer;
    private final Parts<T> parts;
    private final String contentType;

    protected ChunkedAnswer(Exchange exchange, Parts<T> parts, String contentType) {
        this.exchange = exchange;
        this.parts = parts;
        this.contentType = contentType;
        writer = new ChunkWriter(exchange);
    }

    /** Returns the bytes of the next part. */
    protected abstract Buffer encode(T part);

    /** Whether it is known that no part follows. An answer with one such part is not chunked. */
    protected abstract boolean isLast(T part);

    /** How long the client may take from now until it reads on; 0 or less if its time is over. */
    protected abstract long patienceMillis();

    /** Starts to send. The scope of the request closes the parts. */
    public final void start() {
        exchange.scope().onEnd(() -> exchange.context().ended(Outcome.REJECTED));
        exchange.endsWithCredentials(_ -> cutOff());
        next();
    }

    private void next() {
        exchange.when(parts.next(), this::send, this::fail);
    }

    private void send(Optional<T> part) {
        HttpServerResponse response = exchange.response();
        Buffer bytes = part.map(this::encode).orElseGet(Buffer::buffer);
        boolean last = part.map(this::isLast).orElse(true);
        if (exchange.isOver()) {
            return;
        }
        if (!response.headWritten()) {
            response.setChunked(!last).putHeader(HttpHeaderNames.CONTENT_TYPE, contentType);
        }
        if (last) {
            parts.close();
            exchange.context().ended(Outcome.OK);
            response.end(bytes);
        } else {
            writer.write(bytes);
            continueWhenWritable();
        }
    }

    private void continueWhenWritable() {
        long patience = patienceMillis();
        if (patience <= 0) {
            cutOff();
        } else if (!writer.isReady()) {
            Scope timer =
                    exchange.scope().schedule(exchange.connection().loop(), Duration.ofMillis(patience), this::cutOff);
            writer.onReady(() -> {
                if (timer.end()) {
                    exchange.onEventLoop(this::next);
                }
            });
        } else {
            exchange.onEventLoop(this::next);
        }
    }

    private void fail(Throwable failure) {
        Problem problem = exchange.problemOf(failure);
        if (exchange.response().headWritten()) {
            cutOff();
        } else {
            exchange.end(problem);
        }
    }

    /** An incomplete answer must not look complete, so the connection is closed before the end of the response. */
    private void cutOff() {
        exchange.scope().end();
        if (!exchange.isOver()) {
            exchange.response().reset();
        }
    }
}
