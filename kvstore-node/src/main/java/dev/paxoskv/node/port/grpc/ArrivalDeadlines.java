package dev.paxoskv.node.port.grpc;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Ends the requests of an event loop that do not arrive in time. All of them share one timer, which costs less than a timer for
 * each request. Runs on this event loop.
 */
final class ArrivalDeadlines {
    private final EventLoop loop;
    private final long limitNanos;
    private final SequencedMap<IncomingRequest, Long> begun = new LinkedHashMap<>();
    private boolean scheduled;

    /** @param limit the time in which a request has to arrive */
    ArrivalDeadlines(EventLoop loop, Duration limit) {
        this.loop = loop;
        limitNanos = limit.toNanos();
    }

    /** The request arrives from now on. Does nothing if it has begun before. */
    void begin(IncomingRequest request) {
        begun.putIfAbsent(request, System.nanoTime());
        if (!scheduled) {
            schedule(limitNanos);
        }
    }

    /** The request has arrived, or its call has ended. */
    void end(IncomingRequest request) {
        begun.remove(request);
    }

    private void schedule(long nanos) {
        scheduled = true;
        var _ = loop.schedule(this::endLate, nanos, TimeUnit.NANOSECONDS);
    }

    private void endLate() {
        scheduled = false;
        long now = System.nanoTime();
        for (Map.Entry<IncomingRequest, Long> oldest = begun.firstEntry();
                oldest != null && !scheduled;
                oldest = begun.firstEntry()) {
            long left = oldest.getValue() + limitNanos - now;
            if (left > 0) {
                schedule(left);
            } else if (oldest.getKey().wasDelayedSince(oldest.getValue())) {
                begun.putLast(oldest.getKey(), now);
            } else {
                begun.pollFirstEntry();
                oldest.getKey().late();
            }
        }
    }
}
