package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tells whether a client of HTTP/2 runs, and how distant it is. One ping at a time, on the event loop of the connection. */
final class Pings {
    /** Differs from the data of the pings of gRPC and Vert.x. */
    static final long DATA = 0x726f6f6dL;

    /** How long a sign of life counts, and how long the next one may take. */
    static final Duration FRESH = Duration.ofSeconds(1);

    private final ClientConnection connection;
    private final Http2ConnectionHandler http2;

    /** The tasks for the next ping. An earlier one says nothing about the frames that were sent after it. */
    private final Map<Scope, Runnable> waiting = new ConcurrentHashMap<>();

    private Map<Scope, Runnable> asked = Map.of();
    private boolean isOpen;
    private long sent;
    private long roundTrip;
    private volatile long answered = System.nanoTime() - FRESH.toNanos();

    Pings(ClientConnection connection, Http2ConnectionHandler http2) {
        this.connection = connection;
        this.http2 = http2;
    }

    /** Runs a task when the client has answered, unless its owner has ended by then. */
    void send(Scope owner, Runnable task) {
        Scope wait = owner.child();
        waiting.put(wait, task);
        wait.onEnd(() -> waiting.remove(wait));
        send();
    }

    void send() {
        ChannelHandlerContext context = isOpen ? null : connection.http2();
        if (context != null) {
            isOpen = true;
            asked = Map.copyOf(waiting);
            sent = System.nanoTime();
            var _ = http2.encoder().writePing(context, false, DATA, context.newPromise());
            context.flush();
        }
    }

    void onAnswer() {
        if (isOpen) {
            isOpen = false;
            answered = System.nanoTime();
            roundTrip = roundTrip == 0 ? answered - sent : Math.min(roundTrip, answered - sent);
            asked.forEach((wait, task) -> {
                if (wait.end()) {
                    connection.later(task);
                }
            });
            asked = Map.of();
            if (!waiting.isEmpty()) {
                send();
            }
        }
    }

    /** Any thread. */
    boolean wasJustAnswered() {
        return System.nanoTime() - answered < FRESH.toNanos();
    }

    /** The shortest round trip in nanoseconds; 0 before the first answer. */
    long roundTrip() {
        return roundTrip;
    }
}
