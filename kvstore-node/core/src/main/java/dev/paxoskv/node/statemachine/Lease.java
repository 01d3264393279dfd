package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A lease at the time when it was read: its keys are deleted when it expires, unless a client renews it. Thread-safe.
 *
 * @param id the id for clients
 * @param ttl its TTL in seconds
 * @param renewal the number of its last renewal among those of all leases; the grant counts as a renewal
 * @param deadline the lease time at which it expires; {@link #UNDATED} until the leader has measured the time
 * @param rows where each call looks up its keys
 */
public record Lease(long id, long ttl, long renewal, long deadline, LeaseRows rows) {
    /** The deadline of a lease that was granted or renewed since the leader last measured the time. */
    static final long UNDATED = Long.MAX_VALUE;

    /** The deadline of a lease that etcd may still renew. It is never reached, and a renewal keeps it. */
    static final long HELD = UNDATED - 1;

    private static final long MILLIS = 1000;

    /** The objects around a key in a list and in an answer. */
    private static final int LISTED_KEY_BYTES = 64;

    /** Reads the result of {@link #encoded()}. */
    static Lease decode(long id, BinaryReader in, LeaseRows rows) {
        return new Lease(id, in.getVarint(), in.getVarint(), in.getVarint(), rows);
    }

    /** The numbers that follow the id in its saved form. */
    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(3 * BinaryWriter.LONGEST_VARINT);
        putNumbers(out);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Writes its saved form. */
    void writeTo(ByteBuffer out) {
        putNumbers(out.putLong(id));
    }

    private void putNumbers(ByteBuffer out) {
        BinaryWriter.putVarint(out, ttl);
        BinaryWriter.putVarint(out, renewal);
        BinaryWriter.putVarint(out, deadline);
    }

    /** The remaining time at a moment of the lease time, in milliseconds. Zero or less if it is about to expire. */
    public long remaining(long time) {
        return deadline < HELD ? deadline - time : ttl * MILLIS;
    }

    boolean isDated() {
        return deadline != UNDATED;
    }

    Lease held() {
        return new Lease(id, ttl, renewal, HELD, rows);
    }

    Lease dated(long time) {
        return new Lease(id, ttl, renewal, time + ttl * MILLIS, rows);
    }

    /** The keys attached to it, in ascending order. */
    public List<byte[]> keys() {
        return streamKeys().toList();
    }

    /**
     * The memory for its {@link #keys()}. Their rows share prefixes, and can be far smaller.
     *
     * @param enough the count stops when it exceeds this
     */
    long listedBytes(long enough) {
        long bytes = 0;
        Iterator<byte[]> keys = streamKeys().iterator();
        while (bytes <= enough && keys.hasNext()) {
            bytes += LISTED_KEY_BYTES + keys.next().length;
        }
        return bytes;
    }

    /** Its {@link #keys()}, each of which is read when the stream reaches it. */
    public Stream<byte[]> streamKeys() {
        return rows.keys(id, LeaseRows.NO_BYTES);
    }

    /** The number of its keys. */
    public int keyCount() {
        return rows.keyCount(id);
    }

    /** Whether a set contains all keys that are attached to it. */
    boolean hasKeysOnlyIn(GrantedKeys set) {
        return set.containsAll(from -> rows.keys(id, from).findFirst());
    }
}
