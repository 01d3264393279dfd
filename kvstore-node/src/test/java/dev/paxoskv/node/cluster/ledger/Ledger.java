package dev.paxoskv.node.cluster.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Records what all clients did and saw, and all violations. Thread-safe. */
public final class Ledger {
    private static final int MAX_VIOLATIONS = 100;

    private final List<KeyHistory> keys = new CopyOnWriteArrayList<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicInteger violationCount = new AtomicInteger();
    private final Map<String, LongAdder> counts = new ConcurrentSkipListMap<>();
    private volatile boolean open = true;

    /** Whether clients continue to send requests. */
    boolean isOpen() {
        return open;
    }

    /** Stops all clients after their current requests. Throws an exception if they do not stop in time. */
    public void close(ExecutorService clients, Duration patience) {
        open = false;
        clients.shutdown();
        try {
            if (!clients.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("clients did not stop in time");
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /** Adds a key with an empty history. */
    KeyHistory open(String key) {
        KeyHistory history = new KeyHistory(key);
        keys.add(history);
        return history;
    }

    List<KeyHistory> keys() {
        return keys;
    }

    /** Returns a random key. At least one key must exist. */
    KeyHistory anyKey() {
        return keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
    }

    void count(String what) {
        counts.computeIfAbsent(what, _ -> new LongAdder()).increment();
    }

    public long counted(String what) {
        LongAdder count = counts.get(what);
        return count == null ? 0 : count.sum();
    }

    public Map<String, LongAdder> counts() {
        return counts;
    }

    /** Records a violation. */
    void violation(String text) {
        if (violationCount.incrementAndGet() <= MAX_VIOLATIONS) {
            violations.add(text);
        }
    }

    /** The first violations. */
    public List<String> violations() {
        return List.copyOf(violations);
    }
}
