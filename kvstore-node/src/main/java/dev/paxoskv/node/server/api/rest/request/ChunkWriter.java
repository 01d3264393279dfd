package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.platform.scope.Scope;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;

/**
 * Writes the parts of a streamed response, and tells when its client can take more. Runs on the event loop of the request.
 *
 * <p>With HTTP/1.1, unread bytes wait at the socket, which counts them. With HTTP/2 they wait for the window of their stream, and
 * Vert.x calls every stream of a connection full while one of them has many. So this class counts them itself.
 */
public final class ChunkWriter {
    private static final int ENOUGH_BYTES = 32 << 10;

    /** The approximate heap of the objects around a part that waits. */
    private static final int OBJECT_BYTES = 512;

    private final Exchange exchange;
    private final HttpServerResponse response;
    private final boolean hasWindow;
    private Runnable whenReady = () -> {};
    private long unread;

    public ChunkWriter(Exchange exchange) {
        this.exchange = exchange;
        response = exchange.response();
        hasWindow = exchange.request().version() == HttpVersion.HTTP_2;
    }

    public void write(Buffer part) {
        if (!hasWindow) {
            response.write(part);
            return;
        }
        long bytes = (long) OBJECT_BYTES + part.length();
        Scope counted = exchange.memory().countUnread(exchange.connection().scope(), bytes);
        if (counted == null) {
            exchange.connection().close();
            return;
        }
        unread += bytes;
        response.write(part).onComplete(_ -> {
            boolean wasFull = !isReady();
            unread -= bytes;
            counted.end();
            if (wasFull && isReady()) {
                whenReady.run();
            }
        });
    }

    public boolean isReady() {
        return hasWindow ? unread < ENOUGH_BYTES : !response.writeQueueFull();
    }

    /** Sets what runs whenever it becomes ready again. */
    public void onReady(Runnable task) {
        whenReady = task;
        if (!hasWindow) {
            response.drainHandler(_ -> task.run());
        }
    }
}
