package dev.paxoskv.node.data.storage;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.store.StateStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * An open data directory: a member's identity, its Paxos state and its applied state.
 *
 * <p>Threads: {@link #append} belongs to one thread (the disk thread). The state, {@link #checkpoint}, {@link #truncate} and
 * {@link #install} belong to another one (the applier). Both may run at the same time. All other methods are thread-safe.
 * Never interrupt a thread inside a method of this interface, because an interrupt closes the file.
 *
 * <p>Errors: a {@link StorageException} from {@link #form}, {@link #append}, {@link #checkpoint} or an installation means
 * that the disk can no longer be trusted. Every later call of them throws too, and the node must stop. Acknowledged data is
 * there when the directory is opened again.
 */
public interface NodeStorage extends AutoCloseable {
    /** The directory of the undo history, inside the data directory. It belongs to the data, but no engine reads it. */
    String UNDO_DIRECTORY = "undo-history";

    /** The member id: the random one that was created with the directory, or the reserved one that it has claimed. */
    MemberId member();

    /** The genesis of the member's cluster, if {@link #form} has stored one. */
    Optional<Genesis> genesis();

    /**
     * Stores the genesis; durable when this returns. Storing the same one again changes nothing. Belongs to the disk
     * thread.
     *
     * @throws StorageException if the directory belongs to another cluster, or cannot be written
     */
    default void form(Genesis genesis) {
        form(genesis, member());
    }

    /** The same, and in the same atomic step, the member id that the directory has from now on. */
    void form(Genesis genesis, MemberId as);

    /**
     * The state of the log for the start of the core. Call it before the first {@link #append}.
     *
     * <p>The chosen prefix is what the log's own records prove: {@link LogRecord.ChosenUpTo}, and {@link LogRecord.Learned}
     * in slot order. The applied state can be <em>ahead</em> of it, because an entry may be chosen and applied before its
     * records are durable here. The applier skips what the state has already applied.
     *
     * <p>{@link Recovered#faulty} lists damaged entries above the chosen prefix: their slots are neither empty nor known
     * (consensus rules, 12). A damaged entry of the chosen prefix is detected when it is read: {@link LogReader#damaged}.
     */
    Recovered recovered();

    /**
     * Makes records durable. After a crash, either all or none of them are there. When this returns, they are durable, and
     * {@link #log} returns them.
     *
     * <p>Records of truncated slots are only kept in the journal. {@link LogRecord.Learned} of a slot in the chosen prefix
     * replaces the existing entry, which repairs a damaged one.
     *
     * @param batch the records, in order; an empty batch does nothing
     * @throws StorageException if they may not be durable
     * @throws IllegalStateException if no genesis is stored yet, because no member votes before that
     */
    void append(List<LogRecord> batch);

    /** The log. */
    LogReader log();

    /** The space on the volume of this directory. */
    default StorageSpace space() {
        return StorageSpace.UNLIMITED;
    }

    /**
     * The bytes journaled since the directory was opened, for {@link CheckpointPolicy}. If a journal was replayed at the
     * start, it begins with the size of that journal.
     */
    long journaledBytes();

    /**
     * The position up to which the journal is durable. It grows with each {@link #append}, and no crash lowers it. Always 0
     * if the engine keeps nothing across a restart.
     */
    default long journalEnd() {
        return 0;
    }

    /**
     * Whether so many changes are in memory that a checkpoint should be made now, regardless of {@link CheckpointPolicy}.
     * Check it after every group of commands, because each may change much. Thread-safe.
     */
    boolean wantsCheckpoint();

    /**
     * Whether {@link #checkpoint} would wait for the previous one. The state can be changed meanwhile: the storage delays
     * changes as far as its memory requires. Thread-safe.
     */
    default boolean isCheckpointRunning() {
        return false;
    }

    /** Frees the memory that is kept for the next checkpoint, because the member is idle. Cheap if there is none. */
    default void releaseBuffers() {}

    /** The state of the state machine. Belongs to the applier. A new store after each {@link #install}. */
    StateStore state();

    /**
     * Whether {@link #state()} is the stored state. If not, it must not be changed or saved before {@link #load}: after a start
     * it has the meta entries but no keys, and after an installation it is the replaced state. Thread-safe.
     */
    default boolean isLoaded() {
        return true;
    }

    /**
     * Builds the index of the stored state, or finds {@linkplain #stateDamage() damage}. Belongs to the applier.
     *
     * @param stopped whether to give up with a {@link java.util.concurrent.CancellationException}
     */
    default void load(BooleanSupplier stopped) {}

    /**
     * Makes the current state durable, and removes journal files that are no longer needed. A restart finds the state of
     * exactly one checkpoint.
     *
     * <p>Returns as soon as the state is captured, which is fast, unless the previous checkpoint is still being written.
     * Writing and syncing continue in the background.
     *
     * @param appliedSlot the last slot that the state has applied
     * @return completes when the checkpoint is durable; fails with a {@link StorageException} if it may not be
     * @throws StorageException if anything failed before
     */
    CompletableFuture<Void> checkpoint(long appliedSlot);

    /**
     * Makes a checkpoint without the state, while that is damaged. A state that was loaded cannot be used afterwards,
     * even after a restart: it must be replaced.
     *
     * @return as for {@link #checkpoint}
     * @throws IllegalStateException during an installation
     */
    CompletableFuture<Void> checkpointLog();

    /**
     * The damage of the state, until another state is {@linkplain #install installed}. If it was found at the start,
     * {@link #state()} is empty and read-only. Thread-safe.
     */
    Optional<StateDamage> stateDamage();

    /**
     * Reads and verifies the data in the files. Reports damage to the {@link StorageListener}, and in
     * {@link #stateDamage()} or {@link LogReader#damaged}. Any thread, one at a time.
     *
     * @param onRead called with the number of bytes after each piece. It may wait, or throw to stop
     */
    void scrub(IntConsumer onRead);

    /** The time of the last complete scrub, in milliseconds since 1970; 0 if it is unknown. Thread-safe. */
    long lastScrub();

    /** Stores the time of a complete scrub. The next checkpoint makes it durable. Thread-safe. */
    void scrubbed(long millis);

    /** The bytes of the last {@link #saveRevisionAges}; empty if there are none. Thread-safe. */
    byte[] revisionAges();

    /** Stores what this node knows about the age of revisions. The next checkpoint makes it durable. Thread-safe. */
    void saveRevisionAges(byte[] ages);

    /**
     * Truncates the log's entries up to a slot. Readers no longer see them. On the disk they remain until one of the next
     * checkpoints, and a crash before that restores them. Configuration commands are stored separately and remain. Does
     * nothing if the log already starts above the slot.
     *
     * @param upToSlot the last slot to truncate
     * @throws IllegalArgumentException if it is above the last slot of the last <em>durable</em> checkpoint: later entries
     *     are needed after a crash
     */
    void truncate(long upToSlot);

    /**
     * Starts to replace the state with another one. There is one installation at a time. Until it is completed or closed,
     * the current state may still be changed and {@linkplain #checkpoint saved}, and the log truncated. A start ignores what
     * an incomplete installation has written. If the current state is damaged, an installation may have the effect of
     * {@link #checkpointLog}.
     *
     * @throws StorageException if anything failed before
     * @throws IllegalStateException during another installation
     */
    StateInstall install();

    /**
     * Returns the path of a file that the next start needs, but that was deleted, moved or overwritten. Thread-safe; may wait for
     * the disk.
     */
    Optional<String> missingFile();

    /**
     * Closes and unlocks the directory, without a checkpoint: commands applied since the last one are applied again after
     * the next start. Call it when no other thread uses the storage.
     */
    @Override
    void close();
}
