package dev.paxoskv.node.server.port.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages and the status of a gateway call, with back-pressure: the next piece of a message is made when the client can
 * take it. While a message waits, the call is neither ready nor complete. So the limits count that message, and its service pauses.
 *
 * <p>Runs on the event loop of the connection, unless a method allows any thread.
 */
final class ResponseWriter {
    private final GatewayAnswer answer;
    private final boolean streams;
    private final Runnable whenReady;
    private final Queue<JsonResponse> queue = new ArrayDeque<>(1);

    /** The messages in the queue, and on their way to it. */
    private final AtomicInteger unwritten = new AtomicInteger();

    private @Nullable Runnable whenWritten;
    private boolean begun;
    private boolean inMessage;
    private boolean scheduled;
    private boolean closed;

    ResponseWriter(GatewayAnswer answer, boolean streams, Runnable whenReady) {
        this.answer = answer;
        this.streams = streams;
        this.whenReady = whenReady;
    }

    /** Any thread. */
    boolean isReady() {
        return unwritten.get() == 0 && answer.isWritable();
    }

    /** Any thread. */
    void send(Message message) {
        JsonResponse response = JsonResponse.of(message, streams, answer.allocator());
        unwritten.incrementAndGet();
        answer.execute(() -> {
            if (closed) {
                release(response);
            } else {
                queue.add(response);
                write();
            }
        });
    }

    /** Ends the response, and runs a task when all of it is written or the client is gone. */
    void close(Status status, Runnable done) {
        if (closed) {
            done.run();
        } else if (!status.isOk() && !begun) {
            discard();
            reject(status);
            done.run();
        } else {
            if (!status.isOk()) {
                JsonObject error = new JsonObject();
                error.add("error", Gateway.jsonInStream(status));
                unwritten.incrementAndGet();
                queue.add(JsonResponse.of(error.toString().getBytes(UTF_8)));
            }
            closed = true;
            whenWritten = done;
            write();
        }
    }

    /** etcd has another form of errors for methods that stream. */
    private void reject(Status status) {
        if (streams) {
            Gateway.rejectStream(answer, status);
        } else {
            Gateway.reject(answer, status);
        }
    }

    /** Drops all messages, also later ones. */
    void discard() {
        closed = true;
        queue.forEach(this::release);
        queue.clear();
        complete();
    }

    /** Continues in a task of its own, so that other connections get their turn, and no write starts inside another. */
    void resume() {
        if (!scheduled) {
            scheduled = true;
            answer.execute(() -> {
                scheduled = false;
                write();
            });
        }
    }

    private void write() {
        if (!streams && !closed) {
            return; // the status comes first
        }
        while (!queue.isEmpty()) {
            if (inMessage && !answer.isWritable()) {
                return;
            }
            writePiece(queue.element());
            if (inMessage) {
                resume();
                return;
            }
        }
        if (whenWritten != null) {
            answer.end();
            complete();
        } else if (isReady()) {
            whenReady.run();
        }
    }

    private void writePiece(JsonResponse response) {
        boolean isFirst = !inMessage;
        byte[] piece = response.pieces().next();
        inMessage = response.pieces().hasNext();
        if (!inMessage) {
            release(queue.remove());
        }
        if (isFirst) {
            begun = true;
            answer.beginMessage(response.length(), streams);
        }
        answer.writePiece(piece, !inMessage);
    }

    private void release(JsonResponse response) {
        response.release();
        unwritten.decrementAndGet();
    }

    private void complete() {
        Runnable done = whenWritten;
        whenWritten = null;
        if (done != null) {
            done.run();
        }
    }
}
