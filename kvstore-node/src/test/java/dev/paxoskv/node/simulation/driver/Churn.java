package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;
import static dev.paxoskv.node.simulation.clients.Operations.bytes;
import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.driver.Lifetimes.Grant;
import dev.paxoskv.node.simulation.driver.Lifetimes.TrackedKey;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Clients that create and delete keys with new names, hold leases, and compact. They record it in {@link Lifetimes}. */
final class Churn {
    /** The TTL of a lease that does not expire during a run. */
    static final long LONG_TTL = 3600;

    private static final long SHORT_TTL = 2;
    private static final int MOST_PADDING = 3_000;

    private final Cluster cluster;
    private final Caller caller;
    private final LeaseKeepers keepers;
    private final Lifetimes lifetimes;
    private final SeededRandom dice;
    private final List<Grant> held = new ArrayList<>();
    private final Map<String, Long> events = new TreeMap<>();
    private long acknowledged = 1;
    private long compacted;

    Churn(Cluster cluster, Caller caller, LeaseKeepers keepers, Lifetimes lifetimes, SeededRandom dice) {
        this.cluster = cluster;
        this.caller = caller;
        this.keepers = keepers;
        this.lifetimes = lifetimes;
        this.dice = dice;
    }

    /** The highest revision that a client was told. */
    long acknowledged() {
        return acknowledged;
    }

    /** The highest revision of an acknowledged compaction. */
    long compacted() {
        return compacted;
    }

    /** The numbers of acknowledged operations, by kind. */
    Map<String, Long> events() {
        return events;
    }

    /** Does one random job. */
    void work() {
        double kind = dice.between(0.0, 1.0);
        if (kind < 0.65) {
            createAndDelete();
        } else if (kind < 0.68) {
            put(newKey(null));
        } else if (kind < 0.80) {
            grantWithKeys(dice.chance(0.5) ? SHORT_TTL : LONG_TTL);
        } else if (kind < 0.92 && !held.isEmpty()) {
            renewOrRevoke(dice.oneOf(held));
        } else if (kind >= 0.92) {
            compact(dice.between(compacted + 1, acknowledged));
        }
    }

    /** Compacts all acknowledged changes. A compaction keeps the deletions of its own revision, so a put comes first. */
    void compactAll() {
        boolean written = acknowledged == compacted;
        while (!written) {
            caller.pause(SECOND / 10);
            written = put(newKey(null));
        }
        compact(acknowledged);
    }

    private TrackedKey newKey(@Nullable Grant lease) {
        return lifetimes.newKey(
                dice.between(0, Math.min(MOST_PADDING, cluster.plan().valueBytes())), lease);
    }

    private void createAndDelete() {
        TrackedKey key = newKey(null);
        if (put(key)) {
            key.deleting = true;
            Reply reply = caller.writeUntilAnswered(Operation.DeleteRange.of(bytes(key.name)));
            if (reply instanceof Reply.DeleteReply) {
                key.deleted = acknowledge("deletes", reply);
            }
        }
    }

    /** A put is never repeated, because a late copy could bring a deleted key back. */
    private boolean put(TrackedKey key) {
        Reply reply = put(key, key.leaseId());
        if (reply instanceof Reply.PutReply) {
            key.written = acknowledge("puts", reply);
        }
        return reply instanceof Reply.PutReply;
    }

    private @Nullable Reply put(TrackedKey key, long lease) {
        return caller.write(new Operation.Put(bytes(key.name), bytes(key.value), lease, false, false, false));
    }

    private void grantWithKeys(long ttl) {
        Grant lease = lifetimes.newLease(ttl);
        long sent = cluster.scheduler().now();
        Reply reply = caller.write(new Operation.GrantLease(lease.id, ttl));
        if (!(reply instanceof Reply.LeaseReply)) {
            return;
        }
        acknowledge(ttl == SHORT_TTL ? "short leases" : "long leases", reply);
        lease.safeUntil = sent + ttl * SECOND;
        for (int left = dice.between(1, 3); left > 0; left--) {
            TrackedKey key = newKey(lease);
            if (put(key) && dice.chance(0.1)) {
                detach(key);
            }
        }
        held.add(lease);
    }

    /** Writes a key again without its lease, so that it must outlive the lease. */
    private void detach(TrackedKey key) {
        key.detaching = true;
        Reply reply = put(key, 0);
        if (reply instanceof Reply.PutReply) {
            key.written = acknowledge("detached keys", reply);
            key.lease = null;
            key.detaching = false;
        }
    }

    /** Leases are held for a random time, so restarts and snapshots come between a grant and its revocation. */
    private void renewOrRevoke(Grant lease) {
        held.remove(lease);
        if (lease.ttl == SHORT_TTL && dice.chance(0.7)) {
            renew(lease);
        } else {
            revoke(lease);
        }
    }

    private void renew(Grant lease) {
        long sent = cluster.scheduler().now();
        Long ttl = caller.ask(
                caller.anyHost(), replica -> keepers.of(replica).renew(lease.id).join());
        if (ttl != null && ttl > 0) {
            events.merge("renewals", 1L, Long::sum);
            lease.safeUntil = sent + ttl * SECOND;
        }
    }

    private void revoke(Grant lease) {
        lease.safeUntil = 0;
        Reply reply = caller.writeUntilAnswered(new Operation.RevokeLease(lease.id));
        if (reply instanceof Reply.LeaseReply || fails(reply, ErrorCode.LEASE_NOT_FOUND)) {
            lease.ended = acknowledge("revocations", reply);
        }
    }

    private void compact(long revision) {
        if (revision > acknowledged) {
            return;
        }
        Reply reply = caller.writeUntilAnswered(new Operation.Compact(revision));
        require(
                reply instanceof Reply.CompactReply || fails(reply, ErrorCode.COMPACTED),
                "compaction",
                () -> "the compaction of the acknowledged revision " + revision + " got " + reply);
        acknowledge("compactions", reply);
        compacted = Math.max(compacted, revision);
    }

    private static boolean fails(Reply reply, ErrorCode code) {
        return reply instanceof Reply.Failure failure && failure.code() == code;
    }

    private long acknowledge(String event, Reply reply) {
        events.merge(event, 1L, Long::sum);
        acknowledged = Math.max(acknowledged, reply.revision());
        return reply.revision();
    }
}
