package dev.paxoskv.node.server.port.grpc;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Recognizes a call that this node has sent back when it arrives again. A client does not number its attempts, but they have the
 * same connection, request and deadline. A mistake only changes where a call waits. Thread-safe.
 */
final class ReturningCalls {
    /** The deadline of a call without one. */
    static final long NO_DEADLINE = Long.MAX_VALUE / 2;

    /** The deadlines of two attempts differ by the jitter of their way to this node. */
    static final Duration JITTER = Duration.ofMillis(15);

    static final Duration MEMORY = Duration.ofSeconds(3);
    static final int MOST_CALLS = 16_384;

    private static final Comparator<SentBack> BY_DEADLINE =
            Comparator.comparingLong(SentBack::deadline).thenComparingLong(SentBack::number);

    private final Map<Call, NavigableSet<SentBack>> byCall = new HashMap<>();
    private final SequencedSet<SentBack> byAge = new LinkedHashSet<>();
    private final Multiset<Object> connections = HashMultiset.create();
    private long numbers;

    /** What the attempts of a call have in common, except the deadline. */
    record Call(Object connection, String method, int requestHash) {}

    private record SentBack(Call call, long deadline, long number, int times, long at) {}

    /** Returns how often this call has been sent back, and forgets it. Times are in nanoseconds. */
    synchronized int arrived(Call call, long deadline, long now) {
        forgetOld(now);
        NavigableSet<SentBack> equal = byCall.get(call);
        SentBack first = equal == null ? null : equal.ceiling(new SentBack(call, deadline - JITTER.toNanos(), 0, 0, 0));
        if (first == null || first.deadline > deadline + JITTER.toNanos()) {
            return 0;
        }
        forget(first);
        return first.times;
    }

    /** Whether calls of a connection were lately sent back, and have not returned. */
    synchronized boolean hasAnyOf(Object connection) {
        return connections.contains(connection);
    }

    /** Remembers that a call has now been sent back this many times. */
    synchronized void sentBack(Call call, long deadline, int times, long now) {
        SentBack sent = new SentBack(call, deadline, ++numbers, times, now);
        byCall.computeIfAbsent(call, _ -> new TreeSet<>(BY_DEADLINE)).add(sent);
        byAge.add(sent);
        connections.add(call.connection);
        forgetOld(now);
    }

    synchronized void forgetOld(long now) {
        while (byAge.size() > MOST_CALLS || (!byAge.isEmpty() && now - byAge.getFirst().at > MEMORY.toNanos())) {
            forget(byAge.getFirst());
        }
    }

    private void forget(SentBack sent) {
        byAge.remove(sent);
        connections.remove(sent.call.connection);
        byCall.computeIfPresent(sent.call, (_, equal) -> {
            equal.remove(sent);
            return equal.isEmpty() ? null : equal;
        });
    }
}
