package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.CheckpointPolicy;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.server.replica.core.DiskWriter;
import dev.paxoskv.node.server.replica.space.ReclaimPolicy;
import dev.paxoskv.node.statemachine.StateMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes the applied state durable at intervals, and truncates the log behind it. A tail stays for lagging members. Runs on
 * the applier's thread.
 *
 * <p>After a start, it first counts the entries of the log, page by page; before that, nothing is truncated. This also
 * verifies the checksum of every entry, so that damage is found while other members can still repair it.
 */
final class Checkpointer {
    /** The next write waits for a page. */
    private static final int SCAN_BYTES = 256 << 10;

    /** The pause before the same damaged entry is reported again: perhaps no other member has it any more. */
    private static final long REPORT_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final NodeStorage storage;
    private final DiskWriter disk;
    private final LogWait logWait;
    private final CheckpointPolicy policy;
    private final LongSupplier nanoTime;
    private final Supplier<LogTail.Wanted> wanted;
    private final CoreLoop core;
    private final Consumer<Throwable> onFailure;
    private final LogTail tail;
    private final long tailBytes;
    private final ReclaimPolicy reclaim;
    private final long appliedAtStart;
    private long scanned;
    private long reported;
    private long reportedNanos;
    private volatile long durable;

    /** Whether an installation was abandoned since the last checkpoint of the state. */
    private boolean abandoned;

    /**
     * Creates a checkpointer for a storage that was just opened.
     *
     * @param storage the node's data
     * @param disk the writes that a checkpoint must wait for
     * @param policy decides when a checkpoint is due
     * @param keep the tail of the log
     * @param nanoTime a monotonic clock
     * @param wanted the part of the log that members need while they receive a snapshot
     * @param applied the last slot of the stored state
     * @param reclaim requests more checkpoints to free space
     * @param core gets to know which entries are truncated or damaged
     * @param onFailure called on any thread if a checkpoint could not be made durable
     */
    Checkpointer(
            NodeStorage storage,
            DiskWriter disk,
            CheckpointPolicy policy,
            ReplicaOptions.Tail keep,
            LongSupplier nanoTime,
            Supplier<LogTail.Wanted> wanted,
            long applied,
            ReclaimPolicy reclaim,
            CoreLoop core,
            Consumer<Throwable> onFailure) {
        this.reclaim = reclaim;
        this.storage = storage;
        this.disk = disk;
        this.logWait = new LogWait(disk::barrier);
        this.policy = policy;
        this.nanoTime = nanoTime;
        this.wanted = wanted;
        this.core = core;
        this.onFailure = onFailure;
        this.tail = new LogTail(keep);
        this.tailBytes = keep.bytes();
        this.appliedAtStart = applied;
        this.scanned = storage.log().firstSlot() - 1;
        this.durable = applied;
    }

    /** A slot with an entry of this size was applied. */
    void applied(long slot, long bytes) {
        policy.applied(bytes);
        if (slot > appliedAtStart) {
            tail.add(slot, bytes);
        }
    }

    /** A frame of a snapshot was written. That is load too, so the buffer of the checkpoints stays. */
    void received(long bytes) {
        policy.applied(bytes);
    }

    /** An installation was abandoned. The storage sees its dead space with the next checkpoint, and frees it with later ones. */
    void abandoned() {
        abandoned = true;
        reclaim.compacted();
    }

    /** Compaction has done a step. */
    void compacted() {
        policy.compacted();
        reclaim.compacted();
    }

    /**
     * Makes a checkpoint if one is due. Called after each group, so that a node that catches up does not keep everything in
     * memory. While the disk hangs, the checkpoint is postponed as long as memory lasts.
     */
    void runIfDue(StateMachine machine) {
        if (storage.isCheckpointRunning()) {
            return; // waiting for it would stop all writes
        }
        long journaled = storage.journaledBytes();
        long now = nanoTime.getAsLong();
        if (storage.wantsCheckpoint()) {
            reportFailure(save(machine));
        } else if (abandoned || policy.due(journaled, now) || reclaim.isCheckpointDue(journaled)) {
            if (logWait.awaitDurable()) {
                reportFailure(begin(machine));
            }
        } else if (policy.isIdle(now)) {
            storage.releaseBuffers();
        }
    }

    /**
     * Saves everything except the state if that uses too much memory, or to free the space of an abandoned installation;
     * for a damaged state.
     */
    void saveLogIfDue() {
        if (storage.wantsCheckpoint() || (abandoned && reclaim.isCheckpointDue(storage.journaledBytes()))) {
            reportFailure(storage.checkpointLog());
        }
    }

    private void reportFailure(CompletableFuture<Void> checkpoint) {
        var _ = checkpoint.whenComplete((done, failure) -> {
            if (failure != null) {
                onFailure.accept(failure);
            }
        });
    }

    /**
     * Starts to make the applied state durable. First waits until the log is durable up to the applied slot, because a
     * checkpoint must not be ahead of its log. Other members may choose a slot before this node's own record of it is
     * durable. A start takes the log's values up to the applied slot for the chosen ones.
     */
    CompletableFuture<Void> save(StateMachine machine) {
        disk.barrier().join();
        return begin(machine);
    }

    /** Starts to make the applied state durable, if the log is durable. Runs on the applier's thread, or after its end. */
    CompletableFuture<Void> begin(StateMachine machine) {
        long journaled = storage.journaledBytes();
        long applied = machine.appliedSlot();
        abandoned = false;
        machine.saveMeta();
        policy.done(journaled, nanoTime.getAsLong());
        return storage.checkpoint(applied).thenRun(() -> durable = applied);
    }

    /**
     * Counts a part of the log's initial entries, or else truncates what is not needed. Reports a damaged entry.
     *
     * @param chosenUpTo slots above this one are not known to be chosen, and are kept
     */
    void tidy(long chosenUpTo) {
        reportDamage(chosenUpTo);
        if (isScanning()) {
            scan();
        } else {
            truncate(Math.min(durable, chosenUpTo));
        }
    }

    /** Whether some of the log's initial entries are not counted yet. */
    boolean isScanning() {
        return scanned < appliedAtStart;
    }

    private void reportDamage(long chosenUpTo) {
        long slot = storage.log().damaged().orElse(Long.MAX_VALUE);
        long now = nanoTime.getAsLong();
        if (slot <= chosenUpTo && (slot != reported || now - reportedNanos >= REPORT_AGAIN_NANOS)) {
            reported = slot;
            reportedNanos = now;
            core.report(new Input.Damaged(slot));
        }
    }

    private void scan() {
        List<AcceptedEntry> page = storage.log().read(scanned + 1, SCAN_BYTES, appliedAtStart);
        for (AcceptedEntry entry : page) {
            tail.add(entry.slot(), entry.entry().size());
            scanned = entry.slot();
        }
        if (page.isEmpty()) {
            scanned++; // damaged, or missing
        }
    }

    private void truncate(long limit) {
        tail.scarce(reclaim.needs(tailBytes));
        long upTo = tail.spare(limit, wanted.get());
        if (upTo >= storage.log().firstSlot()) {
            storage.truncate(upTo);
            tail.cut(upTo);
            core.report(new Input.Truncated(upTo));
        }
    }

    /** Another state was installed, and the log starts after it. */
    void installed(long slot) {
        scanned = Math.max(scanned, slot);
        tail.cut(slot);
        durable = slot;
    }
}
