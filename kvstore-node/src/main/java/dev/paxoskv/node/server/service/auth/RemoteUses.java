package dev.paxoskv.node.server.service.auth;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The expiry of tokens that are in use at other members or were before a restart, by their digests. Thread-safe. */
final class RemoteUses {
    private final int capacity;

    /** In the order of the last report. */
    private final SequencedMap<Long, Long> expiries = new LinkedHashMap<>();

    RemoteUses(int capacity) {
        this.capacity = capacity;
    }

    synchronized void extend(List<Long> digests, long expiry) {
        for (Long digest : digests) {
            expiries.putLast(digest, expiry);
            if (expiries.size() > capacity) {
                expiries.pollFirstEntry();
            }
        }
    }

    synchronized boolean isValid(long digest, long now) {
        Long expiry = expiries.get(digest);
        return expiry != null && expiry >= now;
    }

    synchronized Map<Long, Long> copy() {
        return new HashMap<>(expiries);
    }
}
