package dev.paxoskv.node.cluster.ledger;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The history of a key with one writer, which writes 1, 2, 3 and so on, one after the other. Only the writer may call the
 * methods that record writes. {@link #floor()}, {@link #last()} and {@link #seen} are thread-safe. Use all other methods
 * after the clients have stopped.
 */
final class KeyHistory {
    private final String key;
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final Set<Long> rejected = new HashSet<>();
    private final Set<Long> seen = ConcurrentHashMap.newKeySet();
    private final AtomicLong floor = new AtomicLong();
    private final AtomicLong last = new AtomicLong();
    private int unknown;

    /** A write that the cluster acknowledged. */
    record Acknowledged(long number, long revision) {}

    KeyHistory(String key) {
        this.key = key;
    }

    String key() {
        return key;
    }

    /** Returns the number for the write that the client sends next. */
    long next() {
        return last.incrementAndGet();
    }

    void acknowledged(long number, long revision) {
        acknowledged.add(new Acknowledged(number, revision));
        raiseFloor(number);
    }

    void rejected(long number) {
        rejected.add(number);
    }

    void unknown() {
        unknown++;
    }

    /** A linearizable read showed this number. */
    void seen(long number) {
        seen.add(number);
        raiseFloor(number);
    }

    private void raiseFloor(long number) {
        floor.accumulateAndGet(number, Math::max);
    }

    /** A read that starts now must return this number or a higher one; 0 if the key may be missing. */
    long floor() {
        return floor.get();
    }

    /** The last number sent. */
    long last() {
        return last.get();
    }

    List<Acknowledged> acknowledged() {
        return acknowledged;
    }

    /** The number of writes with an unknown outcome. */
    int unknowns() {
        return unknown;
    }

    /** Whether the cluster rejected the write of this number. */
    boolean wasRejected(long number) {
        return rejected.contains(number);
    }

    Set<Long> seen() {
        return seen;
    }
}
