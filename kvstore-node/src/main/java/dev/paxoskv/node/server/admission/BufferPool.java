package dev.paxoskv.node.server.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The rule by which clients share memory: the more a client holds, the more it must leave free. Network switches call this a
 * dynamic threshold. Whatever clients hold, and for however long, something is left for a client that needs clearly less.
 *
 * <p>What must stay free grows with the square root of what the client holds. So one client alone can use three quarters, and
 * clients that hold a sixty-fourth each leave twice that. Pure, and not thread-safe.
 *
 * <p>A message must leave a quarter of sqrt(held * size of the pool) free, where <em>held</em> includes the message. In
 * a pool of 64 MiB, that is 0.5 MiB for a client that then holds 64 KiB, 2 MiB for 1 MiB, and 14 MiB for 49 MiB.
 */
final class BufferPool {
    private static final int HEADROOM_DIVISOR = 4;
    private static final Account EMPTY = new Account(0, 0);

    private final LongSupplier limit;
    private final Map<Object, Account> accounts = new HashMap<>();
    private long used;

    private record Account(long bytes, int messages) {}

    BufferPool(LongSupplier limit) {
        this.limit = limit;
    }

    /**
     * Whether a client may take memory for a message. Its other messages weigh no more than this one, so that its small calls do
     * not wait for its large ones.
     *
     * @param replaced what the message holds already
     */
    boolean admits(Object client, long bytes, long replaced) {
        return admits(client, bytes, replaced, limit(), used - replaced);
    }

    /** The same for a part of the pool, which has a size and a use of its own. */
    boolean admits(Object client, long bytes, long replaced, long size, long taken) {
        Account account = accounts.getOrDefault(client, EMPTY);
        long others = Math.min(account.bytes - replaced, (account.messages - (long) Long.signum(replaced)) * bytes);
        double headroom = Math.sqrt((double) Math.min(size, others + bytes) * size) / HEADROOM_DIVISOR;
        return size - taken - bytes >= (long) headroom;
    }

    /** With this much free, every client may take these bytes. */
    long mostNeededFor(long bytes) {
        return bytes + limit() / HEADROOM_DIVISOR;
    }

    void add(Object client, long bytes) {
        if (bytes != 0) {
            used += bytes;
            accounts.merge(
                    client,
                    new Account(bytes, Long.signum(bytes)),
                    (a, b) -> a.bytes + b.bytes == 0 ? null : new Account(a.bytes + b.bytes, a.messages + b.messages));
        }
    }

    void remove(Object client, long bytes) {
        add(client, -bytes);
    }

    boolean isOverdrawn() {
        return used > limit();
    }

    long limit() {
        return limit.getAsLong();
    }

    long used() {
        return used;
    }
}
