package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import io.netty.channel.EventLoop;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets an event loop look at its sockets between large bodies that have arrived. A client of HTTP/1.1 gives up by closing its
 * connection, and a busy loop would otherwise decode and queue thousands of requests before it learns that.
 *
 * <p>The budget for requests limits the queue. Runs on the event loop.
 */
final class DecodeTurns {
    private static final int BODIES_IN_TURN = 4;
    private static final ThreadLocal<DecodeTurns> OF_LOOP = ThreadLocal.withInitial(DecodeTurns::new);

    private final SequencedMap<Scope, Runnable> waiting = new LinkedHashMap<>();
    private boolean isScheduled;

    private DecodeTurns() {}

    /** Runs a task in its turn, unless its request has ended by then. */
    static void take(EventLoop loop, Scope request, Runnable decode) {
        DecodeTurns own = OF_LOOP.get();
        own.waiting.put(request, decode);
        request.onEnd(() -> own.waiting.remove(request));
        own.schedule(loop);
    }

    /** Unlike a task, a timer waits until the event loop has polled its sockets. */
    private void schedule(EventLoop loop) {
        if (!isScheduled && !waiting.isEmpty()) {
            isScheduled = true;
            var _ = loop.schedule(() -> run(loop), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void run(EventLoop loop) {
        isScheduled = false;
        for (int i = 0; i < BODIES_IN_TURN && !waiting.isEmpty(); i++) {
            loop.execute(waiting.pollFirstEntry().getValue());
        }
        schedule(loop);
    }
}
