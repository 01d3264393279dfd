package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.Places;
import dev.paxoskv.node.server.replica.space.CaptureSpace;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.statemachine.command.Limits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The open captures of this node's state, limited to a few at a time. Lagging members share a recent capture as long as the
 * log continues from it, so many of them cost little more than one. An unused capture is closed after a while; until then,
 * an interrupted transfer can be resumed. A capture that costs too much space is closed while it is being read.
 *
 * <p>Thread-safe. The applier creates the captures.
 */
final class Snapshots implements SnapshotServer {
    private static final Logger LOG = Logger.getLogger(Snapshots.class);
    private static final int MAX_FOR_PEERS = 2;
    private static final int MAX_FOR_BACKUP = 2;

    /** The time for installing a snapshot, as a multiple of its transfer time. */
    private static final int INSTALL_FACTOR = 4;

    private static final int MAX_INSTALLING = 4;

    /** Readers of backups may pause for this multiple of a member's time. */
    private static final int BACKUP_PATIENCE = 10;

    private final Genesis genesis;
    private final Limits limits;
    private final LongSupplier random;
    private final LongSupplier firstLogSlot;
    private final Supplier<SpaceStatus> space;
    private final LongSupplier nanoTime;
    private final Duration idleLimit;
    private final Places backups = new Places(MAX_FOR_BACKUP);
    private final List<Held> held = new ArrayList<>();
    private final Deque<Installing> installing = new ArrayDeque<>();
    private @Nullable Supplier<CompletableFuture<Capture>> applier;
    private @Nullable CompletableFuture<Held> forPeers;
    private boolean closed;

    /**
     * Creates an empty collection.
     *
     * @param genesis the genesis of the cluster
     * @param limits the cluster's limits
     * @param random returns random 64-bit numbers
     * @param firstLogSlot the first slot of this node's log
     * @param space the last measurement of this node's volume
     * @param nanoTime a monotonic clock
     * @param idleLimit the time after which an unused capture is closed, and a new transfer gets a new one
     */
    Snapshots(
            Genesis genesis,
            Limits limits,
            LongSupplier random,
            LongSupplier firstLogSlot,
            Supplier<SpaceStatus> space,
            LongSupplier nanoTime,
            Duration idleLimit) {
        this.genesis = genesis;
        this.limits = limits;
        this.random = random;
        this.firstLogSlot = firstLogSlot;
        this.space = space;
        this.nanoTime = nanoTime;
        this.idleLimit = idleLimit;
    }

    /** Sets the source of captures. Called once, before any request. */
    void madeBy(Supplier<CompletableFuture<Capture>> maker) {
        applier = maker;
    }

    // members

    @Override
    public CompletableFuture<FrameSource> open(MemberId peer, long capture) {
        return capture == 0 ? newestForPeer() : againForPeer(capture);
    }

    private synchronized CompletableFuture<FrameSource> againForPeer(long capture) {
        for (Held each : held) {
            if (!each.backup && each.id() == capture) {
                return CompletableFuture.completedFuture(new Lease(each));
            }
        }
        return CompletableFuture.failedFuture(
                new SnapshotUnavailableException(true, "this capture is closed: start again"));
    }

    private CompletableFuture<FrameSource> newestForPeer() {
        CompletableFuture<Held> one;
        synchronized (this) {
            Held usable = usableForPeers();
            if (usable != null && (isRecent(usable) || !hasRoomForPeers())) {
                return CompletableFuture.completedFuture(new Lease(usable));
            }
            if (forPeers == null) {
                if (!hasRoomForPeers()) {
                    return CompletableFuture.failedFuture(tooMany());
                }
                forPeers = make(false);
            }
            one = forPeers;
        }
        var _ = one.whenComplete((done, failure) -> forgetMade(one));
        return one.thenApply(Lease::new);
    }

    @SuppressWarnings("ReferenceEquality") // this very future
    private synchronized void forgetMade(CompletableFuture<Held> one) {
        if (forPeers == one) {
            forPeers = null;
        }
    }

    /** Returns the newest capture, if a member that has it can continue from this node's log. */
    private @Nullable Held usableForPeers() {
        for (Held each : held.reversed()) {
            if (!each.backup) {
                return each.frames.header().slot() + 1 >= firstLogSlot.getAsLong() ? each : null;
            }
        }
        return null;
    }

    /** A member may need a newer state than that of an old capture. */
    private boolean isRecent(Held each) {
        return nanoTime.getAsLong() - each.madeNanos <= idleLimit.toNanos();
    }

    /** Closes an older capture without readers, if there is one. */
    private boolean hasRoomForPeers() {
        if (countForPeers() < MAX_FOR_PEERS) {
            return true;
        }
        for (Held each : held) {
            if (!each.backup && each.leases == 0) {
                release(each);
                return true;
            }
        }
        return false;
    }

    // backups

    /** Completes the answer to a reader outside the cluster with a capture of the current state. */
    void forBackup(CompletableFuture<SnapshotHandle> answer) {
        CompletableFuture<Void> place = backups.take();
        var _ = answer.whenComplete((_, _) -> place.cancel(false));
        var _ = place.thenCompose(_ -> beginBackup()).whenComplete((made, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
                return;
            }
            Lease lease = new Lease(made);
            if (!answer.complete(lease)) {
                lease.close(); // the reader has given up
            }
        });
    }

    private synchronized CompletableFuture<Held> beginBackup() {
        return make(true).whenComplete((_, failure) -> {
            if (failure != null) {
                backups.release();
            }
        });
    }

    // all

    private CompletableFuture<Held> make(boolean backup) {
        Supplier<CompletableFuture<Capture>> maker = applier;
        if (closed || maker == null) {
            return CompletableFuture.failedFuture(Failures.notServing("the node is stopping"));
        }
        return maker.get().thenApply(capture -> hold(capture, backup));
    }

    private Held hold(Capture capture, boolean backup) {
        SnapshotHeader header = SnapshotHeader.of(
                capture.state(), genesis, capture.configurations(), limits, nonZero(), System.currentTimeMillis());
        Held made = new Held(new CapturedFrames(capture.state(), header), backup);
        synchronized (this) {
            if (closed) {
                made.frames.close();
                throw Failures.notServing("the node is stopping");
            }
            made.madeNanos = nanoTime.getAsLong();
            made.usedNanos = made.madeNanos;
            held.add(made);
        }
        return made;
    }

    private long nonZero() {
        long number = random.getAsLong();
        return number == 0 ? 1 : number;
    }

    private long countForPeers() {
        return held.stream().filter(each -> !each.backup).count();
    }

    private static SnapshotUnavailableException tooMany() {
        return new SnapshotUnavailableException(false, "too many captures are being read; retry later");
    }

    /** Returns the part of the log that members need while they receive or install a snapshot. */
    synchronized LogTail.Wanted wantedLog() {
        LogTail.Wanted wanted = LogTail.Wanted.NOTHING;
        for (Held each : held) {
            wanted = each.backup ? wanted : wanted.and(each.wanted());
        }
        for (Installing each : installing) {
            wanted = wanted.and(each.wanted);
        }
        return wanted;
    }

    /** Closes captures that have been unused for too long, or that cost too much space. */
    synchronized void closeUnused() {
        long now = nanoTime.getAsLong();
        installing.removeIf(each -> now - each.untilNanos > 0);
        for (Held each : List.copyOf(held)) {
            if (now - each.usedNanos > idleLimit.toNanos() * (each.backup ? BACKUP_PATIENCE : 1)) {
                release(each);
            } else if (each.space.isExceeded(space.get(), now - each.madeNanos, each.sentBytes)) {
                LOG.warnf(
                        "Closed a snapshot whose reader is too slow (%d MiB sent): this node needs the space of old"
                                + " data. Give the reader a faster network or disk, or retry when clients write less",
                        each.sentBytes >> 20);
                release(each);
            }
        }
    }

    /** Closes everything permanently. */
    synchronized void close() {
        closed = true;
        List.copyOf(held).forEach(this::release);
    }

    private void release(Held each) {
        if (held.remove(each)) {
            each.frames.close();
            if (each.backup) {
                backups.release();
            } else if (each.sentBytes > 0) {
                long transferNanos = each.usedNanos - each.madeNanos;
                installing.addLast(new Installing(each.wanted(), each.usedNanos + INSTALL_FACTOR * transferNanos));
            }
        }
        if (installing.size() > MAX_INSTALLING) {
            installing.removeFirst();
        }
    }

    private synchronized void use(Held each, long sentBytes) {
        each.usedNanos = nanoTime.getAsLong();
        each.sentBytes = Math.max(each.sentBytes, sentBytes);
    }

    private synchronized void leased(Held each, int more) {
        each.leases += more;
        each.usedNanos = nanoTime.getAsLong();
        if (each.backup && each.leases == 0) {
            release(each);
        }
    }

    /** A capture. */
    private static final class Held {
        private final CapturedFrames frames;
        private final boolean backup;
        private final CaptureSpace space = new CaptureSpace();
        private int leases;
        private long madeNanos;
        private long usedNanos;

        /** The progress of the fastest reader. */
        private long sentBytes;

        Held(CapturedFrames frames, boolean backup) {
            this.frames = frames;
            this.backup = backup;
        }

        long id() {
            return frames.header().capture();
        }

        LogTail.Wanted wanted() {
            return new LogTail.Wanted(frames.header().slot(), sentBytes);
        }
    }

    /**
     * A capture that was sent completely and is closed here, while members may still install it.
     *
     * @param wanted the part of the log that they need
     * @param untilNanos when they should be done
     */
    private record Installing(LogTail.Wanted wanted, long untilNanos) {}

    /** A reader of a capture. */
    private final class Lease implements SnapshotHandle {
        private final Held of;
        private long sentBytes;
        private boolean ended;

        Lease(Held of) {
            this.of = of;
            leased(of, 1);
        }

        @Override
        public SnapshotHeader header() {
            return of.frames.header();
        }

        @Override
        public Frame read(FramePosition position) {
            use(of, sentBytes);
            Frame frame = of.frames.read(position);
            sentBytes += frame.rope().size();
            use(of, sentBytes);
            return frame;
        }

        @Override
        public void close() {
            synchronized (this) {
                if (ended) {
                    return;
                }
                ended = true;
            }
            leased(of, -1);
        }
    }
}
