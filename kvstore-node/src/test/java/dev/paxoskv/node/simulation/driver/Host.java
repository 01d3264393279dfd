package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.storage.LogReader;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.SimulatedVolume;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaDependencies;
import dev.paxoskv.node.server.replica.ReplicaListener;
import dev.paxoskv.node.server.replica.StorageAround;
import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.driver.Scheduler.ProcessThreads;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One machine of the cluster. Its disk survives, while its processes run a real {@link Replica} one after the other. */
final class Host {
    static final ClusterId CLUSTER = new ClusterId(7);

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(2);
    private static final long VOLUME_BYTES = 64L << 20;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final SeededRandom dice;
    private final int index;
    private final MemberId id;
    private final DiskFaults disk;
    private SimulatedVolume volume;
    private LongSupplier journalEnd = () -> 0;
    private @Nullable ProcessThreads process;
    private @Nullable Replica replica;
    private @Nullable SpaceQuota space;
    private boolean admitted;
    private boolean down;
    private boolean wasFull;
    private boolean holdsLoads;
    private boolean loading;
    private long appliedSlot;
    private Standing standing;
    private boolean rolledBack;

    Host(Cluster cluster, SeededRandom dice, int index, FormedVolumes.Formed formed) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.dice = dice;
        this.index = index;
        this.id = formed.member();
        this.standing = new Standing(id, Standing.State.empty(), 1, 0);
        this.admitted = index < Cluster.NODES;
        this.disk = new DiskFaults(scheduler, dice.split(), cluster.plan().diskNanos());
        this.volume = formed.volume().copy(disk);
        volume.leaveFree(VOLUME_BYTES);
    }

    MemberId id() {
        return id;
    }

    int index() {
        return index;
    }

    DiskFaults disk() {
        return disk;
    }

    /** The durable end of the journal of the running node. */
    long journalEnd() {
        return journalEnd.getAsLong();
    }

    SimulatedVolume copyVolume() {
        return volume.copy(disk);
    }

    /** Sets the volume of the next process. */
    void replaceVolume(SimulatedVolume other) {
        volume = other;
        rolledBack = true;
        volume.leaveFree(VOLUME_BYTES);
    }

    /** Whether a replica runs here and can receive messages. */
    boolean isUp() {
        return replica != null;
    }

    /** The last slot that the node has reported as applied. */
    long appliedSlot() {
        return appliedSlot;
    }

    @Nullable Replica replica() {
        return replica;
    }

    /** Runs a task on a thread of the process. Does nothing if no process runs. */
    void run(Runnable task) {
        if (process != null) {
            process.run(() -> cluster.guarded(task));
        }
    }

    /** Starts a spare host for the first time. A joining node runs no replica until it is added to the cluster. */
    void admit() {
        if (!admitted) {
            admitted = true;
            start();
        }
    }

    /** Starts a process, unless one runs or the host waits to be admitted. */
    void start() {
        down = false;
        if (process == null && admitted) {
            ProcessThreads next = scheduler.process(index);
            process = next;
            cluster.note(index, "starts");
            run(() -> boot(next));
        }
    }

    private void boot(ProcessThreads own) {
        try {
            NodeStorage storage = new CheckedStorage(volume.open(storageOptions()));
            Genesis genesis = storage.genesis().orElseThrow();
            SpaceQuota guard =
                    new SpaceQuota(storage.space(), () -> 0, cluster.plan().space(), scheduler::nanoTime);
            standing = new Standing(id, standing.state(), 1, 0);
            Replica next = new Replica(
                    cluster.plan().replica(),
                    storage,
                    genesis,
                    "n" + index,
                    new ReplicaDependencies(
                            new Network(storage.log()),
                            scheduler::nextRandom,
                            guard,
                            reason -> failed(own, reason),
                            new Listener()));
            next.start();
            journalEnd = storage::journalEnd;
            space = guard;
            replica = next;
            cluster.note(index, "serves");
            cluster.observers().forEach(observer -> observer.serves(this, next));
        } catch (StorageException failure) {
            failed(own, String.valueOf(failure.getMessage()));
        }
    }

    private StorageOptions storageOptions() {
        return new StorageOptions(
                StorageOptions.MIN_SEGMENT_BYTES,
                1,
                1,
                new StorageListener() {
                    @Override
                    public void stateDamaged(String what) {
                        Host.this.damaged("the state of n" + index + " is damaged: " + what);
                    }

                    @Override
                    public void damaged(long slot) {
                        Host.this.damaged("slot " + slot + " of n" + index + " is damaged");
                    }
                },
                scheduler::nanoTime);
    }

    private void damaged(String what) {
        cluster.note(index, what);
        if (!disk.hasEverFailed()) {
            cluster.violated("damage", what);
        }
    }

    /** Handles a fatal error that the node reports: its process ends, and a new one starts. */
    private void failed(ProcessThreads own, String reason) {
        cluster.note(index, "fails: " + reason);
        if (reason.contains(AssertionError.class.getName()) || reason.contains("protocol rule")) {
            cluster.violated(Violation.ASSERTION, "n" + index + ": " + reason);
        } else if (!disk.hasFailed() && !wasFull) {
            cluster.violated("healthy node stops", "n" + index + ": " + reason);
        }
        scheduler.after(dice.between(1_000_000L, 50_000_000L), () -> {
            if (process == own) {
                end();
                volume.killed();
                restartLater();
            }
        });
    }

    private void restartLater() {
        scheduler.after(dice.between(100_000_000L, 1_000_000_000L), this::startUnlessDown);
    }

    private void startUnlessDown() {
        if (!down) {
            start();
        }
    }

    private void end() {
        if (process != null) {
            process.kill();
        }
        process = null;
        replica = null;
        loading = false;
        space = null;
        disk.restarted();
        cluster.linksOf(this).forEach(Link::reset);
    }

    /** Kills the process. Its writes stay in the page cache. */
    void kill() {
        cluster.note(index, "killed");
        down = true;
        end();
        volume.killed();
    }

    /** Kills the process and loses all data that was not synced. */
    void losePower() {
        cluster.note(index, "loses power");
        down = true;
        end();
        volume.lostPower(new SplittableRandom(dice.any()));
    }

    /** Shuts the node down normally. */
    void stop() {
        ProcessThreads own = process;
        Replica stopping = replica;
        if (own != null && stopping != null) {
            cluster.note(index, "stops");
            down = true;
            run(() -> {
                stopping.stop(STOP_PATIENCE);
                scheduler.after(0, () -> {
                    if (process == own) {
                        end();
                        volume.killed();
                        startUnlessDown();
                    }
                });
            });
        }
    }

    void pause() {
        if (process != null) {
            cluster.note(index, "pauses");
            process.pause();
        }
    }

    void resume() {
        if (process != null) {
            process.resume();
        }
    }

    /** Sets whether loads of the index last until further notice. */
    void holdLoads(boolean hold) {
        holdsLoads = hold;
    }

    boolean isLoading() {
        return loading;
    }

    /** Fills the volume except for this number of bytes. */
    void fill(long free) {
        cluster.note(index, "has " + free + " bytes free");
        volume.leaveFree(free);
        wasFull = true;
    }

    /** Ends all faults of this host. Its process continues, or a new one starts. */
    void heal() {
        disk.heal();
        volume.leaveFree(VOLUME_BYTES);
        cluster.linksOf(this).forEach(Link::heal);
        down = false;
        if (process != null) {
            process.resume();
        }
        start();
    }

    /** Receives messages of another node, on a thread of this process. */
    void received(Host from, List<Envelope> envelopes) {
        Replica receiver = replica;
        if (receiver == null) {
            return;
        }
        SpaceQuota own = space;
        SpaceQuota others = from.space;
        if (own != null && others != null && envelopes.getFirst().message() instanceof Message.ElectionRequest) {
            own.heard(from.id, others.own()); // the real transport sends this with its probes
        }
        receiver.received(envelopes);
    }

    /** The network as this node sees it. */
    private final class Network implements PeerNetwork {
        private final LogReader log;

        Network(LogReader log) {
            this.log = log;
        }

        @Override
        public void send(Envelope envelope) {
            if (envelope.message() instanceof Message.Accepted vote && !disk.hasEverFailed()) {
                requireWritten(vote);
            }
            cluster.link(Host.this, envelope.to()).send(envelope.message());
        }

        private void requireWritten(Message.Accepted vote) {
            List<AcceptedEntry> written = disk.undisturbed(() -> log.read(vote.slot(), 1, vote.slot()));
            boolean isThere = !written.isEmpty() && written.getFirst().ballot().compareTo(vote.ballot()) >= 0;
            if (!isThere && vote.slot() > appliedSlot && vote.slot() >= log.firstSlot()) {
                cluster.violated("vote before it is written", "n" + index + " sends " + vote + ", and has " + written);
            }
        }

        @Override
        public SnapshotPull pullSnapshot(MemberId from, long capture, FramePosition position)
                throws SnapshotPullException {
            return new Transfer(
                    scheduler, cluster.host(from), Host.this, cluster.link(cluster.host(from), id), capture, position);
        }
    }

    /** Requires that no checkpoint is ahead of the log: a start takes the log's values up to it for the chosen ones. */
    private final class CheckedStorage extends StorageAround {
        CheckedStorage(NodeStorage delegate) {
            super(delegate);
        }

        /** Takes time, as the index of a large state does. */
        @Override
        public void load(BooleanSupplier stopped) {
            loading = true;
            scheduler.sleep(dice.skewed(1_000_000L, 500_000_000L));
            while (holdsLoads && !stopped.getAsBoolean()) {
                scheduler.sleep(10_000_000L);
            }
            super.load(stopped);
            loading = false;
        }

        @Override
        public CompletableFuture<Void> checkpoint(long applied) {
            long last = log().lastSlot();
            if (last < applied) {
                cluster.violated(
                        "checkpoint ahead of the log",
                        "n" + index + " saves the state of slot " + applied + ", and its log ends at " + last);
            }
            return super.checkpoint(applied);
        }
    }

    private final class Listener implements ReplicaListener {
        @Override
        public void applied(long slot) {
            appliedSlot = slot;
        }

        @Override
        public void configurationChanged(Configuration lastSettled, Configuration latest) {
            cluster.observers().forEach(observer -> observer.configured(Host.this, latest));
        }

        @Override
        public void evidence(Consumer<Standing> evidence) {
            evidence.accept(standing);
            List<Digest> offered = standing.comparison().offer(id);
            // the worst case for false alarms: each digest reaches all members at once, also after a start or a
            // snapshot
            for (Host other : cluster.hosts()) {
                other.standing.comparison().heard(id, offered);
                if (!other.standing.verdict().differing().isEmpty()
                        && cluster.hosts().stream().noneMatch(host -> host.rolledBack)) {
                    cluster.violated("state hashes", "n" + other.index + ": " + other.standing.verdict());
                }
            }
        }

        @Override
        public void installed(long slot) {
            appliedSlot = slot;
            cluster.note(index, "installed the snapshot of slot " + slot);
            cluster.statistics().installs++;
        }
    }

    /** Returns the status that an administrator would see. */
    String state() {
        Replica running = replica;
        return "n" + index + ": " + (running == null ? process == null ? "down" : "opens its data" : running.status());
    }
}
