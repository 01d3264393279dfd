package dev.paxoskv.node.admission;

import dev.paxoskv.node.scope.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;

/**
 * Memory for which clients wait. Work <em>reserves</em> it before it reads a request or makes an answer. Bytes that exist already
 * are <em>added</em>, and only make others wait.
 *
 * <p>Connections take turns, and each can reserve a quarter. Small reservations, and the first one of a connection, pass
 * the queue and may exceed the limit by up to half. The smaller they are, the more of that they may use, so that neither bulk
 * work nor slow clients hold up smaller work. The limits for calls bound the queue. Thread-safe.
 */
public final class Room {
    /** The largest reservation that can pass the others of its connection. */
    public static final long LITTLE = 64 << 10;

    /** A reservation that passes the queue needs this multiple of its size to be free. */
    private static final int PASSING_FACTOR = 8;

    private final LongSupplier limit;
    private final LongBinaryOperator usage;
    private final Map<ClientConnection, Share> shares = new HashMap<>();

    /** The connections that wait and are below their quarter, in turn. */
    private final SequencedSet<Share> queue = new LinkedHashSet<>();

    private long used;
    private int waiting;

    private static final class Share {
        final ClientConnection connection;
        final SequencedSet<Claim> waiting = new LinkedHashSet<>();
        long reserved;
        long little;
        long added;

        Share(ClientConnection connection) {
            this.connection = connection;
        }
    }

    private static final class Claim {
        final long bytes;
        final Runnable granted;

        Claim(long bytes, Runnable granted) {
            this.bytes = bytes;
            this.granted = granted;
        }
    }

    /**
     * Creates an empty room.
     *
     * @param limit can change at any time
     * @param usage what a connection uses, from its reserved and its added bytes, which can be the same ones
     */
    Room(LongSupplier limit, LongBinaryOperator usage) {
        this.limit = limit;
        this.usage = usage;
    }

    /**
     * Reserves bytes until a scope ends, and returns whether they are free now.
     *
     * @param granted otherwise runs on the event loop when they are, unless the scope has ended
     */
    boolean reserve(ClientConnection connection, Scope holder, long bytes, Runnable granted) {
        Claim claim = new Claim(
                counted(bytes),
                () -> connection.later(() -> {
                    if (!holder.hasEnded()) {
                        granted.run();
                    }
                }));
        boolean isFree = enter(connection, claim);
        holder.onEnd(() -> leave(connection, claim).forEach(Runnable::run));
        return isFree;
    }

    /** Counts bytes until a scope ends. */
    void add(ClientConnection connection, Scope holder, long bytes) {
        long counted = counted(bytes);
        added(connection, counted).forEach(Runnable::run);
        holder.onEnd(() -> added(connection, -counted).forEach(Runnable::run));
    }

    /** Any size gets its turn, and none shuts out the small ones. */
    private long counted(long bytes) {
        return Math.max(1, Math.min(bytes, limit() * 3 / 4));
    }

    private synchronized boolean enter(ClientConnection connection, Claim claim) {
        Share share = shares.computeIfAbsent(connection, Share::new);
        long most = limit();
        boolean isModest = share.reserved + share.added + share.waiting.size() == 0
                || (claim.bytes <= LITTLE && share.little + claim.bytes <= Math.max(LITTLE, most / 32));
        boolean passes = isModest && used + PASSING_FACTOR * claim.bytes <= most + most / 2;
        if (passes || (queue.isEmpty() && share.waiting.isEmpty() && mayReserve(share) && fits(claim))) {
            change(share, claim.bytes, 0);
            return true;
        }
        share.waiting.add(claim);
        waiting++;
        place(share);
        return false;
    }

    private synchronized List<Runnable> leave(ClientConnection connection, Claim claim) {
        Share share = Objects.requireNonNull(shares.get(connection));
        if (share.waiting.remove(claim)) {
            waiting--;
        } else {
            change(share, -claim.bytes, 0);
        }
        place(share);
        return grant();
    }

    private synchronized List<Runnable> added(ClientConnection connection, long bytes) {
        Share share = shares.computeIfAbsent(connection, Share::new);
        change(share, 0, bytes);
        place(share);
        return grant();
    }

    private List<Runnable> grant() {
        List<Runnable> granted = new ArrayList<>(0);
        while (!queue.isEmpty() && fits(queue.getFirst().waiting.getFirst())) {
            Share share = queue.removeFirst();
            Claim claim = share.waiting.removeFirst();
            waiting--;
            change(share, claim.bytes, 0);
            place(share);
            granted.add(claim.granted);
        }
        return granted;
    }

    private void change(Share share, long reserved, long added) {
        used -= usage.applyAsLong(share.reserved, share.added);
        share.reserved += reserved;
        share.little += Math.abs(reserved) <= LITTLE ? reserved : 0;
        share.added += added;
        used += usage.applyAsLong(share.reserved, share.added);
    }

    private void place(Share share) {
        if (share.waiting.isEmpty()) {
            queue.remove(share);
            if (share.reserved + share.added == 0) {
                shares.remove(share.connection);
            }
        } else if (mayReserve(share)) {
            queue.add(share);
        }
    }

    private boolean mayReserve(Share share) {
        return share.reserved <= limit() / 4;
    }

    private boolean fits(Claim claim) {
        return used == 0 || used + claim.bytes <= limit();
    }

    /** Whether somebody waits for what this connection uses. */
    synchronized boolean isNeededFrom(ClientConnection connection) {
        Share share = shares.get(connection);
        return !queue.isEmpty() || (share != null && !share.waiting.isEmpty());
    }

    synchronized boolean isUsedBy(ClientConnection connection) {
        return shares.containsKey(connection);
    }

    long limit() {
        return limit.getAsLong();
    }

    public synchronized long used() {
        return used;
    }

    /** The number of reservations that wait. */
    public synchronized int waiting() {
        return waiting;
    }
}
