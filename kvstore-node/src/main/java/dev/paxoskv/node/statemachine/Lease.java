package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.KeyRanges;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A lease: its keys are deleted when it expires, unless a client renews it. Any thread may read it; only the applier changes
 * it.
 */
public final class Lease {
    /** The deadline of a lease that was granted or renewed since the leader last measured the time. */
    static final long UNDATED = Long.MAX_VALUE;

    private static final long MILLIS = 1000;

    private final long id;
    private final long ttl;
    private final NavigableSet<byte[]> keys = new TreeSet<>(Keys.ORDER);
    private volatile long deadline = UNDATED;
    private volatile long renewal;

    /** The place of its saved form; null while it has no deadline. Only {@link EncodedLeases} uses it. */
    EncodedLeases.@Nullable Page page;

    Lease(long id, long ttl) {
        this.id = id;
        this.ttl = ttl;
    }

    /** The id for clients. */
    public long id() {
        return id;
    }

    /** Its TTL in seconds. */
    public long ttl() {
        return ttl;
    }

    /** The remaining time at a moment of the lease time, in milliseconds. Zero or less if it is about to expire. */
    public long remaining(long time) {
        long end = deadline;
        return end == UNDATED ? ttl * MILLIS : end - time;
    }

    /** The keys attached to it, in ascending order. Shared arrays: do not modify them. */
    public synchronized List<byte[]> keys() {
        return new ArrayList<>(keys);
    }

    /** The first of its {@link #keys()}. */
    public synchronized List<byte[]> firstKeys(int limit) {
        return keys.stream().limit(limit).toList();
    }

    /** The number of its keys. */
    public synchronized int keyCount() {
        return keys.size();
    }

    /** Whether a set contains all keys that are attached to it. */
    synchronized boolean hasKeysOnlyIn(KeyRanges set) {
        return set.containsAll(keys);
    }

    /** Returns false if the key was attached before. */
    synchronized boolean attach(byte[] key) {
        return keys.add(key);
    }

    /** Returns false if the key was not attached. */
    synchronized boolean detach(byte[] key) {
        return keys.remove(key);
    }

    /** The keys themselves, for the applier when they no longer change. */
    NavigableSet<byte[]> attached() {
        return keys;
    }

    /** The lease time at which it expires; {@link #UNDATED} until the leader has measured the time. */
    long deadline() {
        return deadline;
    }

    /** The number of its last renewal among those of all leases; the grant counts as a renewal. */
    public long renewal() {
        return renewal;
    }

    void renew(long number) {
        renewal = number;
        deadline = UNDATED;
    }

    void date(long time) {
        deadline = time + ttl * MILLIS;
    }

    void restore(long storedRenewal, long storedDeadline) {
        renewal = storedRenewal;
        deadline = storedDeadline;
    }
}
