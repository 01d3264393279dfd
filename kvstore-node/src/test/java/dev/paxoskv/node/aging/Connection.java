package dev.paxoskv.node.aging;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** A connection of a Java client to one port of a node. It makes one call at a time. */
interface Connection extends AutoCloseable {
    /** Leases that interrupted calls leave behind expire after this time. */
    int TTL_SECONDS = 3;

    /**
     * The arguments of a call.
     *
     * @param key a key to read, write or watch
     * @param lock the name of a lock or an election. If the call will be interrupted, it may never be free
     */
    record Names(String key, String lock) {}

    /**
     * A kind of call, together with the calls that it needs, such as the grant of a lease.
     *
     * @param weight its frequency, of about 1000
     */
    record Kind<C>(String name, int weight, BiFunction<C, Names, CompletableFuture<?>> start) {
        /** Whether the answer has megabytes. */
        boolean isLarge() {
            return name.startsWith("large-");
        }
    }

    /** Ends what is left of the last call. Returns whether the connection survives that. */
    boolean cancel();

    /** Closes the connection, also in the middle of a call. */
    @Override
    void close();
}
