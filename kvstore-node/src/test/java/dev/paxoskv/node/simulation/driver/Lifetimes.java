package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;

import dev.paxoskv.node.simulation.clients.Operations;
import dev.paxoskv.node.statemachine.command.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What clients know about their keys and leases, and what each state must therefore show. Names are never used again, so
 * this needs no history of the store, and a write with an unknown outcome concerns only its own key.
 */
final class Lifetimes {
    /** The revision of something that was not acknowledged. */
    static final long NEVER = Long.MAX_VALUE;

    private final Map<String, TrackedKey> keys = new TreeMap<>();
    private final List<Grant> leases = new ArrayList<>();

    /** A key with its only value. */
    static final class TrackedKey {
        final String name;
        final String value;

        /** The lease that the key has from {@link #written} on. */
        @Nullable Grant lease;

        /** The revision of the acknowledged put. */
        long written = NEVER;

        /** A client has sent a delete. */
        boolean deleting;

        /** The revision of the acknowledged delete. */
        long deleted = NEVER;

        /** A client has sent a put without the lease, and has no answer. */
        boolean detaching;

        private TrackedKey(String name, String value, @Nullable Grant lease) {
            this.name = name;
            this.value = value;
            this.lease = lease;
        }

        long leaseId() {
            return lease == null ? 0 : lease.id;
        }
    }

    /** A lease that a client has requested. */
    static final class Grant {
        final long id;
        final long ttl;

        /** The simulated time until which the lease must exist: its TTL after the last confirmed request was sent. */
        long safeUntil;

        /** A revision at which the lease was known to have ended. */
        long ended = NEVER;

        private Grant(long id, long ttl) {
            this.id = id;
            this.ttl = ttl;
        }
    }

    /** Returns a key with a new name. All names have the same length, so that they need the same space in the index. */
    TrackedKey newKey(int padding, @Nullable Grant lease) {
        String name = Long.toString(1_000_000L + keys.size());
        TrackedKey key = new TrackedKey(name, name + "x".repeat(padding), lease);
        keys.put(name, key);
        return key;
    }

    Grant newLease(long ttl) {
        Grant lease = new Grant(leases.size() + 1L, ttl);
        leases.add(lease);
        return lease;
    }

    List<Grant> leases() {
        return leases;
    }

    /**
     * Checks all keys of a state.
     *
     * @param now a simulated time after the state was read
     */
    void check(long revision, Map<String, KeyValue> state, long now) {
        state.forEach((name, found) -> {
            TrackedKey key = keys.get(name);
            require(
                    key != null && key.value.equals(Operations.text(found.value())),
                    "unknown key",
                    () -> "no client wrote " + found);
        });
        Map<Long, Boolean> leaseHasKeys = new TreeMap<>();
        for (TrackedKey key : keys.values()) {
            KeyValue found = state.get(key.name);
            if (found == null) {
                requireMayLack(key, revision, now);
            } else {
                requireMayHave(key, found, revision);
            }
            if (key.lease != null && key.written <= revision && !key.detaching) {
                boolean exists = found != null;
                require(
                        leaseHasKeys.computeIfAbsent(key.leaseId(), _ -> exists) == exists,
                        "keys go with their lease",
                        () -> "revision " + revision + " has only some keys of lease " + key.leaseId());
            }
        }
    }

    private static void requireMayLack(TrackedKey key, long revision, long now) {
        if (revision < key.written || key.deleting) {
            return;
        }
        Grant lease = key.lease;
        require(
                lease != null && now >= lease.safeUntil,
                lease == null ? "acknowledged write lost" : "lease lives for its TTL",
                () -> "revision %d lacks key %s of revision %d with lease %d"
                        .formatted(revision, key.name, key.written, key.leaseId()));
    }

    private static void requireMayHave(TrackedKey key, KeyValue found, long revision) {
        require(revision < key.deleted, "deleted key returns", () -> "revision " + revision + " has " + found);
        if (key.detaching) {
            return;
        }
        Grant lease = key.lease;
        require(
                lease == null || revision < lease.ended,
                "keys go with their lease",
                () -> "revision " + revision + " has " + found + " after the end of the lease");
        require(
                revision < key.written || (found.modRevision() == key.written && found.lease() == key.leaseId()),
                "acknowledged write lost",
                () -> "%s was written at revision %d with lease %d".formatted(found, key.written, key.leaseId()));
    }
}
