package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.packed.Cursor;
import dev.paxoskv.node.packed.PackedView;
import dev.paxoskv.node.statemachine.store.BinaryReader;
import java.nio.ByteBuffer;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.Spliterator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads leases from the rows of a packed map, in which neither a lease nor a key is an object. Thread-safe.
 *
 * <pre>
 * LEASE    id           -> TTL, renewal, deadline
 * DATED    deadline id
 * UNDATED  renewal id
 * KEY      id key
 * </pre>
 */
public final class LeaseRows {
    static final byte[] NO_BYTES = {};

    private static final int LEASE = 0;
    private static final int DATED = 1;
    private static final int UNDATED = 2;
    private static final int KEY = 3;

    /** The kind of a row and its first number. */
    private static final int HEAD_BYTES = 1 + Long.BYTES;

    private final PackedView view;
    private final Object lock;

    /** @param lock excludes changes of the view. It is held for one page at a time */
    LeaseRows(PackedView view, Object lock) {
        this.view = view;
        this.lock = lock;
    }

    static byte[] leaseRow(long id) {
        return row(LEASE, id, NO_BYTES);
    }

    /** The place of a lease among those that wait for their deadline to pass, or to be set. */
    static byte[] queueRow(Lease lease) {
        byte[] id =
                ByteBuffer.allocate(Long.BYTES).putLong(flipSign(lease.id())).array();
        return lease.isDated() ? row(DATED, lease.deadline(), id) : row(UNDATED, lease.renewal(), id);
    }

    static byte[] keyRow(long id, byte[] key) {
        return row(KEY, id, key);
    }

    private static byte[] row(int kind, long number, byte[] rest) {
        return ByteBuffer.allocate(HEAD_BYTES + rest.length)
                .put((byte) kind)
                .putLong(flipSign(number))
                .put(rest)
                .array();
    }

    /** Gives signed numbers the order of their bytes. The order of ids decides which lease expires first. */
    private static long flipSign(long number) {
        return number ^ Long.MIN_VALUE;
    }

    private static long numberAt(Cursor row, int offset) {
        return flipSign(ByteBuffer.wrap(row.key(offset)).getLong());
    }

    private static byte[] startOf(int kind) {
        return new byte[] {(byte) kind};
    }

    private static byte[] endOfKeys(long id) {
        return id == Long.MAX_VALUE ? startOf(KEY + 1) : keyRow(id + 1, NO_BYTES);
    }

    /** Returns the lease with an id; null if there is none. */
    public @Nullable Lease find(long id) {
        synchronized (lock) {
            byte[] value = view.get(leaseRow(id));
            return value == null ? null : decode(id, value);
        }
    }

    private Lease decode(long id, byte[] value) {
        return Lease.decode(id, new BinaryReader(value, "lease"), this);
    }

    /** All leases, by id. Each is read when an iteration reaches it. */
    public Collection<Lease> all() {
        return new AbstractCollection<>() {
            @Override
            public Stream<Lease> stream() {
                return scan(startOf(LEASE), startOf(LEASE + 1), row -> decode(numberAt(row, 1), row.value()));
            }

            @Override
            public Spliterator<Lease> spliterator() {
                return stream().spliterator();
            }

            @Override
            public Iterator<Lease> iterator() {
                return stream().iterator();
            }

            @Override
            public int size() {
                return count(startOf(LEASE), startOf(LEASE + 1));
            }
        };
    }

    /** The leases with a deadline, by deadline and id. No other thread may change them. */
    Stream<Lease> dated() {
        return queue(DATED);
    }

    /** The other leases, in the order of their last renewals. No other thread may change them. */
    Stream<Lease> undated() {
        return queue(UNDATED);
    }

    /** The last of the {@link #dated} leases, whose deadline is {@link Lease#HELD}. */
    Stream<Lease> held() {
        return queue(row(DATED, Lease.HELD, NO_BYTES), startOf(DATED + 1));
    }

    private Stream<Lease> queue(int kind) {
        return queue(startOf(kind), startOf(kind + 1));
    }

    private Stream<Lease> queue(byte[] from, byte[] to) {
        return scan(from, to, row -> Objects.requireNonNull(find(numberAt(row, HEAD_BYTES))));
    }

    /** The number of leases in both queues. */
    int queued() {
        return count(startOf(DATED), startOf(UNDATED + 1));
    }

    /** The keys of a lease that are not before a key. */
    Stream<byte[]> keys(long id, byte[] from) {
        return scan(keyRow(id, from), endOfKeys(id), row -> row.key(HEAD_BYTES));
    }

    int keyCount(long id) {
        return count(keyRow(id, NO_BYTES), endOfKeys(id));
    }

    private int count(byte[] from, byte[] to) {
        synchronized (lock) {
            return Math.toIntExact(view.count(from, to));
        }
    }

    private <T> Stream<T> scan(byte[] from, byte[] to, Function<Cursor, T> reader) {
        return Stream.iterate(new Cursor(this::fill, from, to, Cursor.ALL), Cursor::next, same -> same)
                .map(reader);
    }

    private boolean fill(Cursor cursor) {
        synchronized (lock) {
            return view.fill(cursor);
        }
    }
}
