package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.apply.EntryApplier;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.server.replica.ApplyJobs.Job;
import dev.paxoskv.node.server.replica.core.ChosenQueue;
import dev.paxoskv.node.server.replica.core.ChosenQueue.Chosen;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.server.replica.core.DiskWriter;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.thread.Worker;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * The applier thread: applies chosen entries in slot order and publishes the state for readers. It also reports the
 * results of this node's commands to the core, and deletes compacted versions.
 *
 * <p>A damaged log entry blocks it until the core has repaired the entry from another member. While the state itself is
 * damaged, the applier waits for a replacement ({@link StateRepair}). It also loads the state ({@link StateLoad}).
 */
final class ApplyLoop implements Worker.Task {
    private static final Logger LOG = Logger.getLogger(ApplyLoop.class);

    private static final int GROUP_BYTES = 1 << 20;
    private static final int LEAST_COMPACTION_SLICE = 128;
    private static final int MOST_COMPACTION_SLICE = 2_000;

    /** Archives and members compare digests at multiples of this slot. */
    static final int DIGEST_EVERY = 1024;

    /** The pause before it checks a slot again that is being repaired. */
    private static final long REPAIR_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** After this many rounds without an entry, the applier looks less often for checkpoints and damage. */
    private static final int ROUNDS_UNTIL_IDLE = 25;

    private static final int IDLE_WAIT_FACTOR = 5;

    private final NodeStorage storage;
    private final ChosenQueue queue;
    private final DiskWriter disk;
    private final Checkpointer checkpoints;
    private final Installer installer;
    private final StateRepair repair;
    private final StateLoad load;
    private final Genesis genesis;
    private final Snapshots snapshots;
    private final AppliedLog log;
    private final CoreLoop core;
    private final ApplyJobs jobs;
    private final ResultReporter results;
    private final ReplicaListener listener;
    private final KeptChanges kept = new KeptChanges(System::nanoTime);
    private volatile StateMachine machine;
    private final SortedMap<Long, Configuration> configurationsAtStart;
    private EntryApplier entryApplier;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Stays true if an exception leaves a change of the state incomplete. */
    private boolean changing;

    private boolean compacting = true;
    private long applied;
    private long emptyRounds;

    /**
     * The last slot whose entry was read. It is below {@link #applied} only after a start, if the log's record of the chosen
     * prefix lags behind the applied state. The slots between them are read again for their configurations.
     */
    private long met;

    /**
     * Creates an applier that continues after the applied state.
     *
     * @param storage the node's data
     * @param machine the state machine on the stored state
     * @param queue the chosen entries
     * @param disk the writes that a read of the log must wait for
     * @param checkpoints makes the applied state durable
     * @param installer replaces the state
     * @param repair gets another state if this one is damaged
     * @param genesis the genesis of the cluster
     * @param recovered the recovered state of the log
     * @param snapshots the open captures
     * @param log gets to know the hashes of applied slots
     * @param core gets to know what is applied
     * @param listener receives events
     */
    ApplyLoop(
            NodeStorage storage,
            StateMachine machine,
            ChosenQueue queue,
            DiskWriter disk,
            Checkpointer checkpoints,
            Installer installer,
            StateRepair repair,
            Genesis genesis,
            Recovered recovered,
            Snapshots snapshots,
            AppliedLog log,
            CoreLoop core,
            ReplicaListener listener) {
        this.storage = storage;
        this.machine = machine;
        this.queue = queue;
        this.disk = disk;
        this.checkpoints = checkpoints;
        this.installer = installer;
        this.repair = repair;
        this.load = new StateLoad(core, storage.isLoaded());
        this.snapshots = snapshots;
        this.log = log;
        log.applied(machine.appliedSlot(), machine.chainHash());
        this.core = core;
        this.listener = listener;
        this.jobs = new ApplyJobs(queue);
        this.results = new ResultReporter(storage.member(), () -> this.machine, core, listener);
        this.applied = machine.appliedSlot();
        this.met = Math.min(applied, recovered.chosenUpTo());
        this.genesis = genesis;
        this.configurationsAtStart = recovered.configurations().headMap(met + 1);
        this.entryApplier = entryApplier(machine, genesis, configurationsAtStart);
        if (storage.isLoaded()) {
            reportLoaded(machine);
        }
    }

    private static EntryApplier entryApplier(
            StateMachine machine, Genesis genesis, SortedMap<Long, Configuration> configurations) {
        return new EntryApplier(machine, genesis, configurations, command -> OperationCodec.decode(command.payload()));
    }

    /** The state after the last completed group of slots. Thread-safe. */
    ReadView view() {
        return machine.view();
    }

    KeptChanges kept() {
        return kept;
    }

    StateLoad load() {
        return load;
    }

    /** Ends a load, an installation or a replay early, because the node stops. Thread-safe. */
    void stop() {
        installer.stop();
    }

    /** Captures the state as soon as possible. Thread-safe. */
    CompletableFuture<Capture> capture() {
        CompletableFuture<Capture> made = new CompletableFuture<>();
        if (!storage.isLoaded()) {
            made.completeExceptionally(Failures.notServing(Failures.LOADING));
        } else {
            jobs.add(new Job.MakeCapture(made));
        }
        return made;
    }

    /**
     * Writes the frames of another member's snapshot that wait in a pipe. The last one replaces the state, unless this node has
     * caught up by itself. Call it after each change of the pipe. Thread-safe.
     */
    void install(SnapshotPipe snapshot) {
        jobs.add(new Job.Install(snapshot));
    }

    @Override
    public void wake() {
        jobs.wake();
    }

    @Override
    public void ended() {
        jobs.close();
        try {
            installer.abandon();
        } catch (StorageException failed) {
            LOG.debug("the next start removes the incomplete snapshot", failed);
        } finally {
            ended.complete(null);
        }
    }

    /** Captures the state in which the applier's thread ends. Thread-safe. */
    CompletableFuture<Capture> captureAtEnd() {
        return ended.thenCompose(_ -> captureLastState());
    }

    private synchronized CompletableFuture<Capture> captureLastState() {
        CompletableFuture<Capture> made = new CompletableFuture<>();
        if (changing || applied != machine.appliedSlot() || !storage.isLoaded()) {
            made.completeExceptionally(
                    Failures.excluded("this node has stopped in the middle of a change of its data"));
        } else {
            makeCapture(made);
        }
        return made;
    }

    @Override
    public void runOnce(long waitNanos) {
        try {
            if (!storage.isLoaded()) {
                loadAtStart();
            } else if (repair.isNeeded()) {
                awaitRepair(waitNanos);
            } else {
                doJobs(0);
                applyOnce(waitNanos);
            }
        } catch (DamagedStateException damage) {
            if (!repair.isNeeded()) {
                throw damage;
            }
        } catch (CancellationException canceled) {
            if (!installer.isStopping()) {
                throw canceled;
            }
        }
    }

    private void loadAtStart() {
        long begun = System.nanoTime();
        machine = installer.load(machine);
        reportLoaded(machine);
        entryApplier = entryApplier(machine, genesis, configurationsAtStart);
        load.published();
        LOG.infof(
                "loaded the state up to log index %d in %d ms",
                applied, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
    }

    private void awaitRepair(long waitNanos) {
        load.damaged();
        doJobs(waitNanos);
        repair.proceed();
        if (!installer.isInstalling()) { // an installation limits its memory itself
            checkpoints.saveLogIfDue();
        }
        snapshots.closeUnused();
    }

    private void doJobs(long waitNanos) {
        for (Job job : jobs.take(waitNanos)) {
            switch (job) {
                case Job.MakeCapture(CompletableFuture<Capture> made) -> makeCapture(made);
                case Job.Install(SnapshotPipe snapshot) -> continueInstall(snapshot);
            }
        }
    }

    private void applyOnce(long waitNanos) {
        if (repair.isNeeded()) {
            return; // an installed state was damaged
        }
        if (kept.applyTo(machine)) {
            checkpoints.compacted(); // only a checkpoint lets the store free them
        }
        long wait = emptyRounds < ROUNDS_UNTIL_IDLE ? waitNanos : IDLE_WAIT_FACTOR * waitNanos;
        ChosenQueue.Taken taken = queue.take(met, compacting || load.isRunning() ? 0 : wait);
        emptyRounds = taken.chosenUpTo() > met || compacting || checkpoints.isScanning() ? 0 : emptyRounds + 1;
        long begun = System.nanoTime();
        long revisionBefore = machine.revision();
        long firstQueued = taken.entries().isEmpty()
                ? taken.chosenUpTo() + 1
                : taken.entries().getFirst().slot();
        if (applyFromLog(firstQueued - 1)) {
            applyGroups(taken.entries());
        } else {
            LockSupport.parkNanos(REPAIR_NANOS);
        }
        load.applied(System.nanoTime() - begun);
        changing = true;
        compacting = machine.compactStep(compactionSlice(machine.revision() - revisionBefore));
        changing = false;
        if (compacting) {
            checkpoints.compacted();
        }
        checkpoints.runIfDue(machine);
        checkpoints.tidy(met);
        snapshots.closeUnused();
    }

    /**
     * Returns how many versions compaction visits after a round with this many new revisions. The next write waits for that step,
     * so it is short under a light load. It grows by a full transaction for each revision, so that compaction keeps up.
     */
    static int compactionSlice(long revisions) {
        return (int) Math.min(MOST_COMPACTION_SLICE, LEAST_COMPACTION_SLICE * (1 + revisions));
    }

    private void makeCapture(CompletableFuture<Capture> made) {
        if (repair.isNeeded()) {
            made.completeExceptionally(Failures.notServing(Failures.REPAIRING));
        } else if (met < applied) {
            made.completeExceptionally(Failures.notServing("the node is repairing its log"));
        } else {
            made.complete(new Capture(machine.capture(), entryApplier.configurationsNeededBehind(applied)));
        }
    }

    private void continueInstall(SnapshotPipe snapshot) {
        if (snapshot.isClosed()) {
            return;
        }
        try {
            if (!snapshot.isCanceled()) {
                SnapshotHeader header = installer.write(snapshot);
                if (header == null) {
                    return;
                }
                if (canReplace(applied, header.slot())) {
                    replaceState(header);
                    snapshot.close();
                    return;
                }
            }
        } catch (SnapshotException | DamagedStateException unusable) {
            changing = false;
            LOG.warnf("cannot use the fetched snapshot: %s", unusable.getMessage());
        }
        installer.abandon();
        snapshot.close();
        notInstalled();
    }

    private void replaceState(SnapshotHeader header) {
        changing = true;
        installer.complete(machine, header);
        load.begin();
        core.report(new Input.Installed(header.slot(), header.configurations())); // it votes from here on
        StateMachine installed = installer.load(machine);
        applied = header.slot();
        log.applied(applied, installed.chainHash());
        reportLoaded(installed);
        machine = installed;
        load.published();
        met = applied;
        entryApplier = entryApplier(machine, genesis, header.configurations());
        queue.installed(applied);
        repair.ended();
        LOG.infof("installed the state up to log index %d from another member", applied);
        results.installed(header);
        changing = false;
    }

    /** Whether a snapshot up to this slot could replace the current state. Thread-safe. */
    boolean canInstall(long slot) {
        return canReplace(machine.appliedSlot(), slot);
    }

    private boolean canReplace(long appliedSlot, long slot) {
        return repair.isNeeded() ? repair.accepts(slot, appliedSlot) : slot > appliedSlot;
    }

    /** No snapshot was fetched or installed: the core asks for another one if it is still needed. Thread-safe. */
    void notInstalled() {
        repair.ended();
        core.report(new Input.InstallFailed());
    }

    /**
     * Applies entries that did not fit into the queue, or were chosen before this process started. Returns false if it has
     * to wait.
     */
    private boolean applyFromLog(long upTo) {
        if (met < upTo) {
            // a chosen entry may still be in the queue of the disk; until it is written, the log may have an older
            // ballot's
            // value
            disk.barrier().join();
        }
        while (met < upTo) {
            if (installer.isStopping()) {
                return false;
            }
            List<AcceptedEntry> page = storage.log().read(met + 1, GROUP_BYTES, upTo);
            if (page.isEmpty()) {
                requireRepair(met + 1);
                return false;
            }
            applyGroups(page.stream()
                    .map(entry -> new Chosen(entry.slot(), entry.entry()))
                    .toList());
        }
        return true;
    }

    private void requireRepair(long slot) {
        if (!storage.log().isDamaged(slot)) {
            throw new StorageException("log entry " + slot + " is committed, but missing in the log of this node."
                    + " The data directory is damaged: replace the member, or restore a backup if it is the only one");
        }
        core.report(new Input.Damaged(slot));
    }

    private void applyGroups(List<Chosen> entries) {
        long bytes = 0;
        for (Chosen chosen : entries) {
            if (chosen.slot() <= applied) {
                meetAgain(chosen);
                continue;
            }
            int size = chosen.entry().size();
            changing = true;
            entryApplier.apply(chosen.slot(), chosen.entry(), results);
            changing = false;
            applied = chosen.slot();
            met = applied;
            Digest digest = new Digest(applied, machine.chainHash());
            listener.evidence(standing -> standing.comparison().applied(digest, chosen.entry() instanceof Entry.NoOp));
            checkpoints.applied(applied, size);
            bytes += size;
            if (bytes >= GROUP_BYTES || applied % DIGEST_EVERY == 0) {
                finishGroup();
                bytes = 0;
            }
        }
        finishGroup();
    }

    private void reportLoaded(StateMachine state) {
        if (!repair.isNeeded()) {
            Digest digest = new Digest(applied, state.chainHash());
            listener.evidence(standing -> standing.comparison().loaded(digest));
        }
    }

    private void meetAgain(Chosen chosen) {
        if (chosen.slot() > met) {
            met = chosen.slot();
            entryApplier.recall(met, chosen.entry());
        }
    }

    private void finishGroup() {
        if (applied == machine.appliedSlot()) {
            return;
        }
        log.applied(applied, machine.chainHash());
        machine.finishSlot(applied);
        results.finished(applied);
        if (applied % DIGEST_EVERY == 0) {
            core.report(new Input.Digest(applied, machine.chainHash()));
        }
        checkpoints.runIfDue(machine); // a node that catches up must not keep everything in memory
    }

    /** Starts to make the applied state durable, if the log is durable. Runs after the end of the applier's thread. */
    CompletableFuture<Void> checkpointAtEnd() {
        return repair.isNeeded() || !storage.isLoaded()
                ? CompletableFuture.completedFuture(null)
                : checkpoints.begin(machine);
    }
}
