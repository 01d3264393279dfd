package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.storage.CheckpointPolicy;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.paxos.session.WallClock;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.replica.core.ChosenQueue;
import dev.paxoskv.node.server.replica.core.CoreLoop;
import dev.paxoskv.node.server.replica.core.CoreLoop.NodeHaltedException;
import dev.paxoskv.node.server.replica.core.DiskWriter;
import dev.paxoskv.node.server.replica.core.PageServer;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.space.InstallSpaceCheck;
import dev.paxoskv.node.server.replica.space.ReclaimPolicy;
import dev.paxoskv.node.server.replica.space.StalledMember;
import dev.paxoskv.node.server.replica.thread.Worker;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * The threads of a replica. Each owns a part:
 * <ul>
 * <li>The <em>core</em> runs the protocol.
 * <li>The <em>disk</em> thread makes records durable, and sends the messages that depend on them.
 * <li>The <em>applier</em> owns the state machine, makes checkpoints and installs snapshots.
 * <li>The <em>pages</em> thread reads the log for lagging members.
 * <li>The <em>fetch</em> thread gets another member's snapshot when this node lags far behind.
 * <li>The <em>space</em> thread watches the volume.
 * </ul>
 *
 * <p>The first unexpected error in any thread stops all of them: the node promises, accepts, applies and answers nothing
 * more. Then the process ends, unless its files are missing: it may hold the last copy of the data, and stays for a snapshot.
 */
final class ReplicaThreads {
    private static final Logger LOG = Logger.getLogger(ReplicaThreads.class);
    private static final Duration END_LIMIT = Duration.ofSeconds(10);

    /** An unused capture is closed after this time. */
    private static final Duration CAPTURE_IDLE_LIMIT = Duration.ofMinutes(1);

    private final ReplicaOptions options;
    private final NodeStorage storage;
    private final Genesis genesis;
    private final String name;
    private final ReplicaDependencies around;
    private final ReplicaListener listener;
    private final Phase phase;
    private final Consumer<MemberId> leaveLeadership;
    private final ApplyLoop applier;
    private final CoreLoop core;
    private final LocalReaders readers;
    private final DiskWriter disk;
    private final PageServer pages;
    private final Snapshots snapshots;
    private final AppliedLog log;
    private final LogHold hold;
    private final SnapshotFetcher fetcher;
    private final StateRepair repair;
    private final VolumeMonitor volume;
    private final Worker coreWorker;
    private final Worker diskWorker;
    private final Worker applierWorker;
    private final Worker pagesWorker;
    private final Worker fetchWorker;
    private final Worker spaceWorker;
    private final AtomicBoolean failed = new AtomicBoolean();
    private volatile CoreView coreView;
    private volatile boolean lacksFiles;

    /**
     * Creates threads; {@link #start} starts them.
     *
     * @param options their settings
     * @param storage the data
     * @param genesis the genesis of the cluster
     * @param name the name of this member
     * @param around their dependencies
     * @param phase ends when a thread fails, or when this member is removed
     * @param leaveLeadership requests a leadership transfer to a member
     */
    ReplicaThreads(
            ReplicaOptions options,
            NodeStorage storage,
            Genesis genesis,
            String name,
            ReplicaDependencies around,
            Phase phase,
            Consumer<MemberId> leaveLeadership) {
        this.options = options;
        this.storage = storage;
        this.genesis = genesis;
        this.name = name;
        this.around = around;
        this.listener = around.listener();
        this.phase = phase;
        this.leaveLeadership = leaveLeadership;
        StateMachine machine = new StateMachine(storage.state(), options.limits());
        MemberId self = storage.member();
        Recovered recovered = storage.recovered().chosenUpToAtLeast(machine.appliedSlot());
        SessionNode<Reply> node = new SessionNode<>(
                options.tuning(),
                genesis,
                self,
                recovered,
                machine.appliedSlot(),
                around.random(),
                machine.incarnation(self.value()),
                incarnation -> OperationCodec.encode(new Operation.OpenSession(self.value(), incarnation)));
        this.coreView = CoreView.of(node);
        ChosenQueue chosen = new ChosenQueue(options.applyQueueBytes(), recovered.chosenUpTo());
        this.core = new CoreLoop(
                node,
                self,
                new Wiring(chosen),
                this::readableState,
                System::nanoTime,
                new WallClock(System::currentTimeMillis, System::nanoTime),
                options.tick().toNanos(),
                options.deadlineTicks());
        this.readers = new LocalReaders(core::report, System::nanoTime);
        this.disk = new DiskWriter(storage, core);
        this.pages = new PageServer(
                storage.log(), disk, (to, page) -> around.network().send(envelope(to, page)), core);
        this.snapshots = new Snapshots(
                genesis,
                options.limits(),
                around.random(),
                storage.log()::firstSlot,
                around.space()::status,
                System::nanoTime,
                CAPTURE_IDLE_LIMIT);
        this.log = new AppliedLog(genesis.cluster(), storage.log(), disk, core);
        this.hold = new LogHold(around.space()::status, System::nanoTime);
        Checkpointer checkpoints = checkpointer(machine);
        InstallSpaceCheck installRoom = new InstallSpaceCheck(around.space()::hasRoomToInstall, System::nanoTime);
        this.repair = new StateRepair(
                storage, () -> coreView.protocol().latest().members(), this::fetchSnapshot, System::nanoTime);
        Installer installer = new Installer(
                storage,
                checkpoints,
                options.limits(),
                installRoom,
                around.space().memory().limitBytes());
        this.applier = new ApplyLoop(
                storage,
                machine,
                chosen,
                disk,
                checkpoints,
                installer,
                repair,
                genesis,
                recovered,
                snapshots,
                log,
                core,
                listener);
        this.snapshots.madeBy(() -> lacksFiles ? applier.captureAtEnd() : applier.capture());
        this.fetcher = new SnapshotFetcher(genesis, around.network(), System::nanoTime, installRoom, applier);
        this.volume = spaceKeeper();
        this.coreWorker = new Worker("paxos-core", core, this::fail);
        this.diskWorker = new Worker("paxos-disk", disk, this::fail);
        this.applierWorker = new Worker("paxos-apply", applier, this::fail);
        this.pagesWorker = new Worker("paxos-pages", pages, this::fail);
        this.fetchWorker = new Worker("paxos-fetch", fetcher, this::fail);
        this.spaceWorker = new Worker("paxos-space", volume, this::fail);
    }

    private Checkpointer checkpointer(StateMachine machine) {
        CheckpointPolicy policy = new CheckpointPolicy(
                options.checkpointBytes(), options.checkpointInterval().toNanos(), System.nanoTime());
        return new Checkpointer(
                storage,
                disk,
                policy,
                options.tail(),
                System::nanoTime,
                () -> snapshots.wantedLog().and(hold.wanted()),
                machine.appliedSlot(),
                new ReclaimPolicy(around.space()::status, storage.space()::defragment, System::nanoTime),
                core,
                this::fail);
    }

    private VolumeMonitor spaceKeeper() {
        return new VolumeMonitor(
                around.space(),
                new FileCheck(storage::missingFile, System::nanoTime),
                () -> repair.isNeeded() || !storage.isLoaded(),
                storage.member(),
                () -> coreView.protocol(),
                () -> state().leases().bytes(),
                leaveLeadership,
                System::nanoTime);
    }

    LocalReaders readers() {
        return readers;
    }

    DetailCode.ReceivingSnapshot snapshotProgress() {
        return fetcher.progress();
    }

    private void fetchSnapshot(MemberId from) {
        fetcher.fetch(from);
    }

    private Envelope envelope(MemberId to, Message message) {
        return new Envelope(genesis.cluster(), storage.member(), to, Envelope.PROTOCOL_VERSION, message);
    }

    void start() {
        List.of(diskWorker, applierWorker, pagesWorker, fetchWorker, spaceWorker, coreWorker)
                .forEach(Worker::start);
    }

    CoreLoop core() {
        return core;
    }

    /** The state that the core last published. */
    CoreView coreView() {
        return coreView;
    }

    /** The applied state. */
    ReadView state() {
        return applier.view();
    }

    /**
     * Returns the applied state for clients.
     *
     * @throws RequestException if it is damaged or not loaded
     */
    ReadView readableState() {
        if (repair.isNeeded()) {
            throw Failures.notServing(Failures.REPAIRING);
        }
        if (!load().isReadable()) {
            throw Failures.notServing(Failures.LOADING);
        }
        return applier.view();
    }

    /** Whether the state is damaged and a replacement is being fetched. */
    boolean isRepairing() {
        return repair.isNeeded();
    }

    /** Whether the threads were stopped because a file of the data directory is missing. */
    boolean lacksFiles() {
        return lacksFiles;
    }

    StateLoad load() {
        return applier.load();
    }

    KeptChanges kept() {
        return applier.kept();
    }

    AppliedLog log() {
        return log;
    }

    LogHold hold() {
        return hold;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    /** Ends all threads and makes a last checkpoint, so that the next start has nothing to replay. Blocks; false if it fails. */
    boolean stop() {
        snapshots.close();
        fetcher.stop();
        storage.space().stopWaiting(); // a full volume must not delay the end
        // the core first, so that nothing new is chosen; then the pending writes; then the applied state
        boolean ended = end(coreWorker);
        ended &= end(fetchWorker);
        ended &= end(spaceWorker);
        applierWorker.stop(); // first, so that it starts nothing after the canceled work
        applier.stop();
        ended &= end(applierWorker);
        ended &= failed.get() || disk.awaitBarrier(END_LIMIT);
        ended &= end(pagesWorker);
        ended &= end(diskWorker);
        if (!ended) {
            LOG.warn("a thread of the node did not end in time; the next start replays the journal");
        }
        return ended && (failed.get() || checkpointAtEnd());
    }

    private static boolean end(Worker worker) {
        worker.stop();
        return worker.join(END_LIMIT);
    }

    private boolean checkpointAtEnd() {
        try {
            applier.checkpointAtEnd().join();
            return true;
        } catch (RuntimeException failure) {
            LOG.error("no checkpoint during the shutdown: the next start replays the journal", failure);
            return false;
        }
    }

    private void fail(Throwable thrown) {
        if (failed.getAndSet(true)) {
            return;
        }
        Throwable failure =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        // a write can fail for a missing file before the regular check notices it
        Optional<String> missing = failure instanceof StorageException ? storage.missingFile() : Optional.empty();
        if (missing.isPresent()) {
            lacksFiles = true;
            stopAll();
            listener.evidence(standing -> standing.misses(missing.get()));
            return;
        }
        boolean expected = failure instanceof NodeHaltedException || failure instanceof StorageException;
        String reason = expected ? String.valueOf(failure.getMessage()) : failure.toString();
        phase.enter(State.FAILED, "the node has stopped: " + reason);
        LOG.fatal("the node stops, because it cannot continue safely: " + reason, expected ? null : failure);
        stopAll();
        around.onFailure().accept(reason);
    }

    private void stopAll() {
        fetcher.stop();
        List.of(coreWorker, diskWorker, applierWorker, pagesWorker, fetchWorker, spaceWorker)
                .forEach(Worker::stop);
        applier.stop();
    }

    /** Receives the effects of the core. */
    private final class Wiring implements CoreLoop.Outlets {
        private final ChosenQueue chosen;
        private final Announcer announcer = new Announcer(name, listener, options.tick());

        Wiring(ChosenQueue chosen) {
            this.chosen = chosen;
        }

        @Override
        public void send(Envelope envelope) {
            if (StalledMember.says(envelope.message()) || !around.space().isStalled()) {
                around.network().send(envelope);
            }
        }

        @Override
        public void persist(List<Effect.Persist> requests) {
            disk.write(requests);
            volume.writing(requests);
        }

        @Override
        public void sync() {
            disk.wake();
        }

        @Override
        public void apply(List<ChosenQueue.Chosen> entries) {
            chosen.add(entries);
        }

        @Override
        public void servePage(Effect.ServePage page) {
            pages.serve(page);
        }

        @Override
        public void fetchSnapshot(MemberId from) {
            fetcher.fetch(from);
        }

        @Override
        public void leadershipChanged(Effect.LeadershipChanged change) {
            announcer.leadershipChanged(change);
        }

        @Override
        public void configurationChanged(Effect.ConfigurationChanged change) {
            announcer.configurationChanged(change);
        }

        @Override
        public void removed(Effect.Removed removed) {
            phase.enter(State.REMOVED, Advice.removed(storage.member()));
            listener.evidence(Standing::retire);
        }

        @Override
        public void peerDigest(Effect.PeerDigest heard) {
            List<Digest> digests = List.of(new Digest(heard.slot(), heard.hash()));
            listener.evidence(standing -> standing.comparison().heard(heard.member(), digests));
        }

        @Override
        public void ticksDropped(long ticks) {
            listener.ticksDropped(ticks);
        }

        @Override
        public void statusDue(SessionNode<Reply> node) {
            CoreView now = CoreView.of(node);
            coreView = now;
            announcer.status(now.protocol());
            readers.check(listener.hasWatchers());
        }
    }
}
