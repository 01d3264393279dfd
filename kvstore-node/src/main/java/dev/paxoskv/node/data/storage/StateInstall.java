package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.util.SortedMap;
import java.util.function.IntConsumer;

/**
 * Replaces the state of a data directory by another one, for example by a snapshot of another member. The new state is
 * filled next to the current one, which readers continue to use, and replaces it in one step. After a crash at any moment,
 * the directory holds either the old state with its log or the new state with its log.
 *
 * <p>The applier's thread calls all methods, and may change the current state between them. The disk thread may append
 * at the same time.
 */
public interface StateInstall extends AutoCloseable {

    /** Receives the new state. It is written to disk on the way, so it need not fit into memory. */
    StateSink state();

    /**
     * Makes the new state the state of this directory. It is durable when this returns. The log entries up to the slot
     * are removed, and the chosen prefix reaches at least up to it. The configuration commands up to it are the given
     * ones. The promise and the entries that were accepted above the slot stay. {@link NodeStorage#state()} returns the
     * new store from now on. Views of the old one stay readable if the heap has space for both states. Otherwise their reads
     * may throw a {@link dev.paxoskv.node.statemachine.store.DamagedStateException}.
     *
     * @param slot the last slot that the new state has applied
     * @param configurations the configuration commands up to it, by slot, without the genesis
     * @throws IllegalArgumentException if the current state has applied more than the slot, or if a configuration is above it
     * @throws IllegalStateException if this installation is completed or closed
     * @throws StorageException if anything failed; nothing is written any more, and the next open finds one state or the other
     */
    void complete(long slot, SortedMap<Long, Configuration> configurations);

    /**
     * Like {@link #complete(long, SortedMap)}, for a running member. It watches the space on the volume, because an engine may
     * write all versions once more. It calls {@link NodeStorage#load} itself, and can vote on later slots before that.
     *
     * @param beforeWrite gets the size of each version before that. Its exception abandons the installation and is passed on
     */
    default void complete(long slot, SortedMap<Long, Configuration> configurations, IntConsumer beforeWrite) {
        complete(slot, configurations);
    }

    /** Abandons the installation, unless it is complete. The current state stays. */
    @Override
    void close();
}
