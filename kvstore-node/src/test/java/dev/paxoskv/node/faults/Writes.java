package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Answer;
import dev.paxoskv.node.cluster.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The outcomes of writes. Each has a key of its own, so any later sight of the key proves that it happened. Thread-safe. */
final class Writes {
    static final String PREFIX = "w/";

    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Map<String, Member> acknowledged = new HashMap<>();
    private final Map<String, String> notDone = new HashMap<>();
    private final Set<String> issued = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> secured = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    synchronized String nextKey() {
        String key = PREFIX + NUMBERS.incrementAndGet();
        issued.add(key);
        return key;
    }

    synchronized void answered(Member node, String key, Answer<?> answer) {
        switch (answer) {
            case Answer.Done<?> _ -> acknowledged.put(key, node);
            case Answer.Rejected<?>(String why) -> notDone.put(key, why);
            case Answer.Unknown<?> _ -> {}
            case Answer.Conflict<?> _, Answer.Wrong<?> _ -> violated(node.ports() + ", " + key + ": " + answer);
        }
    }

    synchronized void violated(String what) {
        violations.add(what);
    }

    /** A read or a watch at any node has shown these keys. */
    synchronized void saw(Collection<String> keys) {
        seen.addAll(keys);
    }

    /** All members have these keys, so no later mistake may lose them. */
    synchronized void secure(Collection<String> keys) {
        secured.addAll(keys);
    }

    /** Accepts the loss of the writes that these nodes have acknowledged so far, unless they are secured. */
    synchronized void writeOff(Predicate<Member> nodes) {
        acknowledged.values().removeIf(nodes);
    }

    synchronized boolean hasAcknowledged(Member node) {
        return acknowledged.containsValue(node);
    }

    /** The keys that a linearizable read must find from now on. */
    synchronized Set<String> owed() {
        Set<String> keys = new HashSet<>(secured);
        keys.addAll(acknowledged.keySet());
        return keys;
    }

    synchronized void check() {
        assertThat(violations).as("wrong answers").isEmpty();
        assertThat(notDone.entrySet().stream().filter(write -> seen.contains(write.getKey())))
                .as("writes that were reported as not done, but have happened")
                .isEmpty();
        assertThat(seen.stream().filter(key -> !issued.contains(key)))
                .as("keys of another store")
                .isEmpty();
    }

    @Override
    public synchronized String toString() {
        return issued.size() + " writes, " + seen.size() + " seen, " + notDone.size() + " reported as not done";
    }
}
