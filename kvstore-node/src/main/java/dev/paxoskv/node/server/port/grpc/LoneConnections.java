package dev.paxoskv.node.server.port.grpc;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The connections whose clients have lately found no other member, for example because they have a single endpoint. To send their
 * calls back would only add delay and load. Thread-safe.
 */
final class LoneConnections {
    /** One call can keep returning by chance. */
    static final int STAYS = 3;

    static final Duration MEMORY = Duration.ofSeconds(5);
    static final int MOST_CONNECTIONS = 16_384;

    private final SequencedMap<Object, Stays> byAge = new LinkedHashMap<>();

    private record Stays(int count, long last) {}

    /** A call of this connection has kept returning. Times are in nanoseconds. */
    synchronized void stayed(Object connection, long now) {
        forgetOld(now);
        Stays before = byAge.get(connection);
        byAge.putLast(connection, new Stays(before == null ? 1 : before.count + 1, now));
    }

    synchronized boolean contains(Object connection, long now) {
        forgetOld(now);
        Stays stays = byAge.get(connection);
        return stays != null && stays.count >= STAYS;
    }

    synchronized void forgetOld(long now) {
        while (byAge.size() > MOST_CONNECTIONS
                || (!byAge.isEmpty() && now - byAge.firstEntry().getValue().last > MEMORY.toNanos())) {
            byAge.pollFirstEntry();
        }
    }
}
