package dev.paxoskv.operator.admin;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Logs why the requests to a node keep failing. A node that starts or restarts gets no warning. Thread-safe. */
final class SilentNodes {
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final int MAX_NODES = 10_000;

    private final InstantSource clock;
    private final Consumer<String> log;
    private final SequencedMap<String, Silence> silences = new LinkedHashMap<>();

    /** The failures since the last answer or warning. */
    private record Silence(Instant first, Instant last) {}

    SilentNodes(InstantSource clock, Consumer<String> log) {
        this.clock = clock;
        this.log = log;
    }

    synchronized void answered(String address) {
        silences.remove(address);
    }

    synchronized void failed(String address, String reason) {
        Instant now = clock.instant();
        Silence known = silences.get(address);
        // after a long pause, another pod may have the address
        Instant first = known == null || now.isAfter(known.last().plus(INTERVAL)) ? now : known.first();
        if (!now.isBefore(first.plus(INTERVAL))) {
            log.accept(address + " has answered no request for " + INTERVAL.toMinutes() + " minutes: " + reason);
            first = now;
        }
        silences.putLast(address, new Silence(first, now));
        if (silences.size() > MAX_NODES) {
            silences.pollFirstEntry();
        }
    }
}
