package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All leases with their keys. Only the applier changes them; any thread may read the last applied state.
 *
 * <p>Deadlines are moments of the <em>lease time</em>: the number of milliseconds during which there was a leader. The state
 * machine has no clock. It learns the time from {@code Operation.LeaseTime} commands, so it is the same on every member, and
 * a new leader continues from the last one.
 */
public final class LeaseTable {
    /** The maximum number of leases. */
    public static final int MAX_LEASES = 1_000_000;

    /** The memory of a lease: its objects, its entries in this table, and the copies of its encoded form in a checkpoint. */
    static final int LEASE_BYTES = 320;

    /** The memory of an attached key without its bytes: an entry of a tree, and an array that the index may not share. */
    static final int KEY_BYTES = 56;

    private static final Comparator<Lease> BY_DEADLINE =
            Comparator.comparingLong(Lease::deadline).thenComparingLong(Lease::id);

    private final Map<Long, Lease> byId = new TreeMap<>();
    private final TreeSet<Lease> byDeadline = new TreeSet<>(BY_DEADLINE);

    /** The leases with a deadline again, ready for a checkpoint. */
    private final EncodedLeases encoded = new EncodedLeases();

    /** Leases without a deadline, in the order of their last renewals. */
    private final LinkedHashSet<Lease> undated = new LinkedHashSet<>();

    /** The keys that a transaction in progress attaches and detaches. */
    private final List<Attachment> tentative = new ArrayList<>();

    private boolean inTransaction;
    private boolean discarded;
    private volatile int size;
    private volatile long keyBytes;
    private volatile long time;
    private volatile long renewals;
    private volatile long datedRenewals;
    private volatile long expired;

    private record Attachment(byte[] key, long from, long to) {}

    // --- any thread ---

    /** The number of leases. */
    public int size() {
        return size;
    }

    /** The approximate memory use of the leases and their keys. */
    public long bytes() {
        return (long) size * LEASE_BYTES + keyBytes;
    }

    /** Returns the lease with an id; null if there is none. */
    public synchronized @Nullable Lease find(long id) {
        requireLeases();
        return byId.get(id);
    }

    /** All leases, by id. */
    public synchronized Collection<Lease> all() {
        requireLeases();
        return List.copyOf(byId.values());
    }

    /** An empty result would tell clients that their leases have expired. */
    private void requireLeases() {
        if (discarded) {
            throw new DamagedStateException("the leases are being replaced by those of a snapshot");
        }
    }

    /** The last measured lease time, in milliseconds. */
    public long time() {
        return time;
    }

    /** Grows with each grant and renewal; from feature level 9 on, also when leases get deadlines. */
    public long renewals() {
        return renewals;
    }

    /** Whether a lease has no deadline yet, because the leader has not measured the time since its last renewal. */
    public synchronized boolean hasUndated() {
        return !undated.isEmpty();
    }

    /** The earliest deadline; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long firstDeadline() {
        return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadline();
    }

    /** The number of leases that expired since this process started. */
    public long expired() {
        return expired;
    }

    // --- applier ---

    synchronized Lease grant(long id, long ttl) {
        Lease lease = new Lease(id, ttl);
        byId.put(id, lease);
        size = byId.size();
        renew(lease);
        return lease;
    }

    synchronized void renew(Lease lease) {
        forgetDeadline(lease);
        renewals++;
        lease.renew(renewals);
        undated.add(lease);
    }

    private void addDated(Lease lease) {
        byDeadline.add(lease);
        encoded.add(lease);
    }

    private void forgetDeadline(Lease lease) {
        byDeadline.remove(lease);
        encoded.remove(lease);
        undated.remove(lease);
    }

    /** Removes a lease. Its keys remain, but are no longer attached. */
    synchronized void remove(Lease lease) {
        byId.remove(lease.id());
        size = byId.size();
        forgetDeadline(lease);
        for (byte[] key : lease.attached()) {
            keyBytes -= KEY_BYTES + key.length;
        }
        assert size > 0 ? keyBytes >= 0 : keyBytes == 0 : size + " leases count " + keyBytes + " bytes of keys";
    }

    /** See {@link StateMachine#discardLeases()}. */
    synchronized void discard() {
        discarded = true;
        byId.clear();
        byDeadline.clear();
        encoded.clear();
        undated.clear();
        size = 0;
        keyBytes = 0;
    }

    /**
     * Sets the lease time, which only increases, and sets the deadlines of leases that were renewed before it was measured.
     *
     * @param measured the time
     * @param seen the number of renewals that the leader had applied when it measured the time
     */
    synchronized void advance(long measured, long seen) {
        time = Math.max(time, measured);
        Iterator<Lease> renewed = undated.iterator();
        while (renewed.hasNext()) {
            Lease lease = renewed.next();
            if (lease.renewal() > seen) {
                break;
            }
            renewed.remove();
            lease.date(time);
            addDated(lease);
        }
        datedRenewals = Math.max(datedRenewals, Math.min(seen, renewals));
        assert byDeadline.size() + undated.size() == size : "a lease neither has a deadline nor waits for one";
        assert encoded.size() == byDeadline.size() : "a checkpoint would not have the current leases";
    }

    /**
     * The same, but ignores a time that was measured before leases last got deadlines. Another leader has set these, and
     * its time may lag behind this one, because the time without a leader does not count. So the leases would expire early.
     */
    synchronized void advanceUnlessOutdated(long measured, long seen) {
        if (seen < datedRenewals) {
            return;
        }
        int before = undated.size();
        advance(measured, seen);
        if (undated.size() < before) {
            renewals++; // a leader that measured the time before has seen less
            datedRenewals = renewals;
        }
    }

    /** Returns the lease that expired first; null if none has expired. */
    synchronized @Nullable Lease firstExpired() {
        return firstDeadline() > time ? null : byDeadline.first();
    }

    synchronized void countExpired() {
        expired++;
    }

    /** Moves a key from one lease to another; 0 stands for none. */
    void move(byte[] key, long from, long to) {
        if (from == to) {
            return;
        }
        Attachment change = new Attachment(key, from, to);
        if (inTransaction) {
            tentative.add(change);
        } else {
            carryOut(change);
        }
    }

    private synchronized void carryOut(Attachment change) {
        Lease left = find(change.from);
        if (left != null && left.detach(change.key)) {
            keyBytes -= KEY_BYTES + change.key.length;
        }
        attach(change.key, change.to);
    }

    private synchronized void attach(byte[] key, long id) {
        Lease lease = find(id);
        if (lease != null && lease.attach(key)) {
            keyBytes += KEY_BYTES + key.length;
        }
    }

    /** Delays the following changes until {@link #commit}, or drops them. */
    void mark() {
        inTransaction = true;
    }

    void rollback() {
        tentative.clear();
        inTransaction = false;
    }

    void commit() {
        tentative.forEach(this::carryOut);
        rollback();
    }

    // --- saved state ---

    /** Whether there was never a lease or a lease time. */
    boolean isUnused() {
        return renewals == 0 && time == 0;
    }

    void restore(long storedTime, long storedRenewals, long storedDated) {
        time = storedTime;
        renewals = storedRenewals;
        datedRenewals = storedDated;
    }

    /** Restores a lease. Call it for those without a deadline in the order of their renewals. */
    synchronized void restore(Lease lease) {
        byId.put(lease.id(), lease);
        size = byId.size();
        if (lease.deadline() == Lease.UNDATED) {
            undated.add(lease);
        } else {
            addDated(lease);
        }
    }

    /**
     * Writes the number of leases, those with a deadline, and the other ones in the order of their renewals. Only the latter are
     * encoded now; the leader dates them about twice a second. No lease may change before {@link BinaryWriter#toBytes}.
     */
    synchronized void writeTo(BinaryWriter out) {
        requireLeases();
        out.putVarint(encoded.size() + undated.size());
        encoded.writeTo(out);
        undated.forEach(lease -> EncodedLeases.write(out, lease));
    }

    /** The value of {@link #renewals()} up to which the lease time is known. */
    long datedRenewals() {
        return datedRenewals;
    }

    /** Finds the keys of each lease in the store. */
    void attachAll(StateStore store) {
        if (size == 0) {
            return;
        }
        VersionCursor keys = store.range(new byte[0], null);
        while (keys.next()) {
            VersionInfo info = store.info(keys.key());
            if (info != null && info.lease() != 0) {
                attach(keys.key(), info.lease());
            }
        }
    }
}
