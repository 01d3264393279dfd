package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.packed.PackedMap;
import dev.paxoskv.node.packed.Snapshot;
import dev.paxoskv.node.statemachine.session.ClientSessionTable;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All leases with their keys, as {@link LeaseRows}. Only the applier changes them; any thread may read the last applied state.
 *
 * <p>Deadlines are moments of the <em>lease time</em>: the number of milliseconds during which there was a leader. The state
 * machine has no clock. It learns the time from {@code Operation.LeaseTime} commands, so it is the same on every member, and
 * a new leader continues from the last one.
 */
public final class LeaseTable {
    /** The maximum number of leases. */
    public static final int MAX_LEASES = 1_000_000;

    /** The memory of a lease beside its rows: the copies of its saved form in a checkpoint and a snapshot, or its part of a list. */
    public static final int COPIES_BYTES = 128;

    private static final long EMPTY_BYTES = new PackedMap().bytes();

    private final ClientSessionTable sessions = new ClientSessionTable();

    private PackedMap map = new PackedMap();
    private LeaseRows rows = new LeaseRows(map, this);

    /** The length of all leases in their saved form. */
    private int savedBytes;

    /** The keys that a transaction in progress attaches and detaches. */
    private final List<Attachment> tentative = new ArrayList<>();

    private byte[] lastTentativeKey = LeaseRows.NO_BYTES;
    private boolean inTransaction;
    private boolean discarded;
    /** The rows after the last finished slot; null while the map has not changed since. */
    private @Nullable Snapshot published;

    /** The revision after that slot; 0 while the table is restored. */
    private long publishedRevision;

    private volatile int size;
    private volatile long time;
    private volatile long renewals;
    private volatile long datedRenewals;
    private volatile long expired;

    /** Omits the prefix that its key shares with the previous one, as the rows do: the whole keys may not fit into memory. */
    private record Attachment(int shared, byte[] rest, long from, long to) {}

    // --- any thread ---

    /** The number of leases. */
    public int size() {
        return size;
    }

    /** The client sessions. Each ends with the lease that has its id. */
    public ClientSessionTable sessions() {
        return sessions;
    }

    /** The approximate memory use of the leases, their keys and their sessions. */
    public synchronized long bytes() {
        return (long) size * COPIES_BYTES + map.bytes() - EMPTY_BYTES + sessions.bytes();
    }

    /** Returns the lease with an id; null if there is none. */
    public synchronized @Nullable Lease find(long id) {
        requireLeases();
        return rows.find(id);
    }

    /** All leases, by id. An iteration may show changes that are applied meanwhile. */
    public synchronized Collection<Lease> all() {
        requireLeases();
        return rows.all();
    }

    /**
     * Reads the leases and keys after the last finished slot, without delaying the applier.
     *
     * @param reader gets the rows, which are valid until it returns, and their revision
     */
    public <T> T read(BiFunction<LeaseRows, Long, T> reader) {
        Snapshot frozen;
        long revision;
        synchronized (this) {
            frozen = published != null && published.retain() ? published : freeze();
            revision = publishedRevision;
        }
        try (frozen) {
            return reader.apply(new LeaseRows(frozen, frozen), revision);
        }
    }

    private synchronized Snapshot freeze() {
        requireLeases();
        return map.freeze();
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
        return rows.undated().findFirst().isPresent();
    }

    /** The earliest deadline; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long firstDeadline() {
        return rows.dated().mapToLong(Lease::deadline).findFirst().orElse(Long.MAX_VALUE);
    }

    /** The number of leases that expired since this process started. */
    public long expired() {
        return expired;
    }

    // --- applier ---

    /** Shows all changes so far to {@link #read}. */
    synchronized void publish(long revision) {
        publishedRevision = revision;
        dropPublished();
    }

    private synchronized void keepPublished() {
        if (published == null && publishedRevision > 0) {
            published = map.freeze();
        }
    }

    private synchronized void dropPublished() {
        if (published != null) {
            published.close();
            published = null;
        }
    }

    synchronized Lease grant(long id, long ttl) {
        renewals++;
        Lease lease = new Lease(id, ttl, renewals, Lease.UNDATED, rows);
        put(lease);
        return lease;
    }

    synchronized void renew(Lease lease) {
        Lease renewed = grant(lease.id(), lease.ttl());
        if (lease.deadline() == Lease.HELD) {
            put(renewed.held());
        }
    }

    /** Keeps the current leases, of which none has a deadline yet, from expiring. Later grants are not affected. */
    synchronized void holdAll() {
        rows.undated().forEachOrdered(lease -> put(lease.held()));
    }

    /** Gives each held lease its whole TTL. */
    synchronized void releaseHeld() {
        rows.held().forEachOrdered(lease -> grant(lease.id(), lease.ttl()));
    }

    /** Adds a lease, or replaces the one with its id. */
    private synchronized void put(Lease lease) {
        keepPublished();
        Lease before = rows.find(lease.id());
        byte[] encoded = lease.encoded();
        map.put(LeaseRows.leaseRow(lease.id()), encoded);
        if (before == null) {
            size++;
        } else {
            forget(before);
        }
        map.put(LeaseRows.queueRow(lease), LeaseRows.NO_BYTES);
        savedBytes += Long.BYTES + encoded.length;
    }

    private void forget(Lease lease) {
        boolean wasQueued = map.remove(LeaseRows.queueRow(lease));
        assert wasQueued : "lease " + lease.id() + " has changed since it was read";
        savedBytes -= Long.BYTES + lease.encoded().length;
    }

    /** Removes a lease, and then detaches its keys and passes them on in order. */
    void remove(Lease lease, Consumer<byte[]> detached) {
        synchronized (this) {
            keepPublished();
            map.remove(LeaseRows.leaseRow(lease.id()));
            forget(lease);
            size--;
            sessions.end(lease.id());
        }
        lease.rows().keys(lease.id(), LeaseRows.NO_BYTES).forEachOrdered(key -> {
            carryOut(key, lease.id(), 0);
            detached.accept(key);
        });
        assert size > 0 || map.count() == 0 : map.count() + " rows belong to no lease";
    }

    /** Returns a part of the memory of removed leases and keys. Returns false if there was nothing to do. */
    synchronized boolean shrink() {
        return map.shrink();
    }

    /** See {@link StateMachine#discardLeases()}. */
    synchronized void discard() {
        discarded = true;
        sessions.clear();
        dropPublished();
        map = new PackedMap();
        rows = new LeaseRows(map, this);
        size = 0;
    }

    /**
     * Sets the lease time, which only increases, and sets the deadlines of leases that were renewed before it was measured.
     *
     * @param measured the time
     * @param seen the number of renewals that the leader had applied when it measured the time
     */
    synchronized void advance(long measured, long seen) {
        time = Math.max(time, measured);
        renewedUpTo(seen).forEachOrdered(lease -> put(lease.dated(time)));
        datedRenewals = Math.max(datedRenewals, Math.min(seen, renewals));
        assert rows.queued() == size : "a lease neither has a deadline nor waits for one";
    }

    private Stream<Lease> renewedUpTo(long seen) {
        return rows.undated().takeWhile(lease -> lease.renewal() <= seen);
    }

    /**
     * The same, but ignores a time that was measured before leases last got deadlines. Another leader has set these, and
     * its time may lag behind this one, because the time without a leader does not count. So the leases would expire early.
     */
    synchronized void advanceUnlessOutdated(long measured, long seen) {
        if (seen < datedRenewals) {
            return;
        }
        boolean setsDeadlines = renewedUpTo(seen).findFirst().isPresent();
        advance(measured, seen);
        if (setsDeadlines) {
            outdateMeasuredTimes();
        }
    }

    /** Makes {@link #advanceUnlessOutdated} ignore each time that was measured before now. */
    synchronized void outdateMeasuredTimes() {
        renewals++; // a leader that measured the time before has seen less
        datedRenewals = renewals;
    }

    /** Returns the lease that expired first; null if none has expired. */
    synchronized @Nullable Lease firstExpired() {
        return rows.dated()
                .findFirst()
                .filter(lease -> lease.deadline() <= time)
                .orElse(null);
    }

    synchronized void countExpired() {
        expired++;
    }

    /** Moves a key from one lease to another; 0 stands for none. */
    void move(byte[] key, long from, long to) {
        if (from == to) {
            return;
        }
        if (inTransaction) {
            int shared = Math.max(0, Arrays.mismatch(lastTentativeKey, key));
            tentative.add(new Attachment(shared, Arrays.copyOfRange(key, shared, key.length), from, to));
            lastTentativeKey = key;
        } else {
            carryOut(key, from, to);
        }
    }

    private synchronized void carryOut(byte[] key, long from, long to) {
        keepPublished();
        if (from != 0) {
            map.remove(LeaseRows.keyRow(from, key));
        }
        attach(key, to);
    }

    private synchronized void attach(byte[] key, long id) {
        if (id != 0 && find(id) != null) {
            map.put(LeaseRows.keyRow(id, key), LeaseRows.NO_BYTES);
        }
    }

    /** Delays the following changes until {@link #commit}, or drops them. */
    void mark() {
        inTransaction = true;
    }

    void rollback() {
        tentative.clear();
        lastTentativeKey = LeaseRows.NO_BYTES;
        inTransaction = false;
    }

    void commit() {
        byte[] key = LeaseRows.NO_BYTES;
        for (Attachment change : tentative) {
            key = Arrays.copyOf(key, change.shared + change.rest.length);
            System.arraycopy(change.rest, 0, key, change.shared, change.rest.length);
            carryOut(key, change.from, change.to);
        }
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

    /** Restores a lease from its saved form. */
    synchronized void restore(BinaryReader in) {
        put(Lease.decode(in.getFixed(), in, rows));
    }

    /**
     * Writes the number of leases, and the leases as they are now, in constant time: {@link BinaryWriter#toBytes} encodes them.
     *
     * @param order lists all leases
     */
    synchronized void writeTo(BinaryWriter out, Function<LeaseRows, Stream<Lease>> order) {
        Snapshot frozen = freeze();
        out.putVarint(size).putLater(savedBytes, bytes -> {
            try (frozen) {
                order.apply(new LeaseRows(frozen, frozen)).forEachOrdered(lease -> lease.writeTo(bytes));
            }
        });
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
