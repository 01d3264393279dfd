package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Gets a snapshot to replace a damaged state. Asks one member after the other, with a pause after each failure, until one of
 * their snapshots is installed. The log, the promise and the votes of this member are intact, so it remains a voter.
 */
final class StateRepair {
    private static final Logger LOG = Logger.getLogger(StateRepair.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeStorage storage;
    private final Supplier<List<Member>> members;
    private final Consumer<MemberId> fetch;
    private final LongSupplier nanoTime;
    private MemberId asked = MemberId.NONE;
    private volatile boolean fetching;
    private volatile long failedAt;

    /**
     * Creates a repair that starts as soon as the storage finds damage.
     *
     * @param storage the data of this member
     * @param members the members of the cluster
     * @param fetch fetches a snapshot from a member, and leads to {@link #ended}
     * @param nanoTime a monotonic clock
     */
    StateRepair(NodeStorage storage, Supplier<List<Member>> members, Consumer<MemberId> fetch, LongSupplier nanoTime) {
        this.storage = storage;
        this.members = members;
        this.fetch = fetch;
        this.nanoTime = nanoTime;
        this.failedAt = nanoTime.getAsLong() - PAUSE_NANOS;
    }

    /** Whether the state is damaged: it must not be read, changed or saved. Thread-safe. */
    boolean isNeeded() {
        return storage.stateDamage().isPresent();
    }

    /**
     * Whether a snapshot can replace the damaged state: it must not be older, and the log must continue after it.
     *
     * @param slot the last slot of the snapshot
     * @param applied the last slot that this member has applied since its start
     */
    boolean accepts(long slot, long applied) {
        Optional<StateDamage> damage = storage.stateDamage();
        return damage.isPresent()
                && slot >= applied
                && slot >= damage.get().applied()
                && slot + 1 >= storage.log().firstSlot();
    }

    /**
     * Asks the next member, unless a transfer is in progress. Runs on the applier's thread.
     *
     * @throws StorageException if there is no other member
     */
    void proceed() {
        if (fetching || nanoTime.getAsLong() - failedAt < PAUSE_NANOS) {
            return;
        }
        asked = next();
        fetching = true;
        LOG.infof("The state of this member is damaged: asking member %s for a snapshot", asked);
        fetch.accept(asked);
    }

    private MemberId next() {
        List<MemberId> others = members.get().stream()
                .map(Member::id)
                .filter(id -> !id.equals(storage.member()))
                .sorted()
                .toList();
        if (others.isEmpty()) {
            throw new StorageException("The stored data is damaged: "
                    + storage.stateDamage().map(StateDamage::what).orElse("")
                    + ". This cluster has no other member to repair it from. Check the disk, then restore a backup:"
                    + " 'paxoskv snapshot restore'.");
        }
        return others.stream().filter(id -> id.compareTo(asked) > 0).findFirst().orElse(others.getFirst());
    }

    /** A snapshot was installed, or could not be fetched or installed. Thread-safe. */
    void ended() {
        failedAt = nanoTime.getAsLong();
        fetching = false;
    }
}
