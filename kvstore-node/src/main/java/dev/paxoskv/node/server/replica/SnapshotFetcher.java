package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.DecodedFrame;
import dev.paxoskv.node.data.snapshot.FrameDecoder;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotReader;
import dev.paxoskv.node.data.storage.LargeValues;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.space.InstallSpaceCheck;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import dev.paxoskv.node.server.replica.thread.Worker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Fetches and verifies another member's snapshot on a separate thread, and passes each frame to the applier, which writes it.
 * An interrupted transfer continues after the last complete frame, as long as the sender keeps the capture. A transfer
 * without progress is canceled, and the core requests another one.
 */
final class SnapshotFetcher implements Worker.Task {
    private static final Logger LOG = Logger.getLogger(SnapshotFetcher.class);

    private static final Duration POLL = Duration.ofMillis(200);

    /** A sender that sends nothing for this time is given up. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The maximum number of consecutive attempts without a single frame. */
    private static final int MOST_IDLE_ATTEMPTS = 5;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The time between two messages about a long transfer. */
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Genesis genesis;
    private final PeerNetwork network;
    private final LongSupplier nanoTime;
    private final ApplyLoop applier;
    private final Mailbox<MemberId> mailbox = new Mailbox<>(Integer.MAX_VALUE);
    private final InstallSpaceCheck room;

    /** The last transfer that has reached the applier. The next one waits until the applier has closed its pipe. */
    private @Nullable Transfer last;

    /** Of all attempts since the last installation, so that one that keeps failing shows no progress. */
    private final LongAccumulator mostReceived = new LongAccumulator(Math::max, 0);

    private long nextProgressNanos;
    private boolean rejected;
    private volatile boolean stopping;

    /** One attempt to fetch a snapshot, over any number of connections. */
    private static final class Transfer {
        private final FrameDecoder decoder = new FrameDecoder();
        private final SnapshotReader reader = decoder.reader();
        private final SnapshotPipe pipe = new SnapshotPipe();

        /** The size of the frames that have entered the pipe. */
        private long bytes;
    }

    /**
     * Creates a fetcher.
     *
     * @param genesis the genesis of the cluster
     * @param network the connections to the members
     * @param nanoTime a monotonic clock
     * @param room whether to wait for space
     * @param applier installs the snapshot
     */
    SnapshotFetcher(
            Genesis genesis, PeerNetwork network, LongSupplier nanoTime, InstallSpaceCheck room, ApplyLoop applier) {
        this.room = room;
        this.genesis = genesis;
        this.network = network;
        this.nanoTime = nanoTime;
        this.applier = applier;
    }

    /** Fetches the newest snapshot of a member. Thread-safe. */
    void fetch(MemberId from) {
        mailbox.put(from);
    }

    /** How far the best attempt has come. What it has received is installed, except for the frames in the pipe. Thread-safe. */
    DetailCode.ReceivingSnapshot progress() {
        long bytes = mostReceived.get();
        return new DetailCode.ReceivingSnapshot(bytes, bytes);
    }

    private void forget(Transfer ended) {
        last = null;
        if (ended.reader.isComplete()
                && !applier.canInstall(ended.reader.header().slot())) {
            mostReceived.reset();
        }
    }

    /** Cancels the current transfer. Thread-safe. */
    void stop() {
        stopping = true;
    }

    @Override
    public boolean polls() {
        return rejected || waitsForApplier();
    }

    private boolean waitsForApplier() {
        return last != null && !last.pipe.isClosed();
    }

    @Override
    public void wake() {
        mailbox.wake();
    }

    @Override
    public void runOnce(long waitNanos) {
        if (waitsForApplier()) {
            LockSupport.parkNanos(waitNanos);
            return;
        }
        List<MemberId> asked = mailbox.take(waitNanos);
        rejected |= !asked.isEmpty() && room.isPaused();
        if (rejected && !room.isPaused()) {
            rejected = false;
            applier.notInstalled(); // the core retries
        }
        if (asked.isEmpty() || rejected) {
            return;
        }
        if (last != null) {
            forget(last);
        }
        MemberId from = asked.getLast();
        Transfer transfer = new Transfer();
        boolean complete = receive(transfer, from);
        if (transfer.bytes == 0) {
            applier.notInstalled();
            return;
        }
        last = transfer;
        if (complete) {
            LOG.infof(
                    "received a snapshot up to log index %d from member %s: %d bytes",
                    transfer.reader.header().slot(), from, transfer.bytes);
        } else {
            transfer.pipe.cancel();
            applier.install(transfer.pipe);
        }
    }

    /** Returns whether the applier has got all frames. */
    private boolean receive(Transfer transfer, MemberId from) {
        LOG.infof("fetching a snapshot from member %s", from);
        nextProgressNanos = nanoTime.getAsLong() + PROGRESS_NANOS;
        SnapshotReader reader = transfer.reader;
        int idle = 0;
        while (needsFrames(transfer)) {
            long before = reader.position().index();
            try {
                pull(transfer, from);
            } catch (SnapshotPullException | SnapshotException broken) {
                boolean resumable = !(broken instanceof SnapshotPullException ended) || ended.isResumable();
                idle = reader.position().index() > before ? 0 : idle + 1;
                if (!resumable || idle >= MOST_IDLE_ATTEMPTS) {
                    LOG.warnf(
                            "canceled the snapshot of member %s at %s: %s",
                            from, reader.position(), broken.getMessage());
                    return false;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return reader.isComplete();
    }

    private boolean needsFrames(Transfer transfer) {
        return !transfer.reader.isComplete() && !transfer.pipe.isClosed() && !stopping;
    }

    /** Receives frames after the last complete one, up to the end of the snapshot. */
    private void pull(Transfer transfer, MemberId from) throws SnapshotPullException {
        SnapshotReader reader = transfer.reader;
        long capture = reader.position().index() == 0 ? 0 : reader.header().capture();
        try (SnapshotPull pull = network.pullSnapshot(from, capture, reader.position())) {
            long lastNanos = nanoTime.getAsLong();
            while (needsFrames(transfer)) {
                if (!transfer.pipe.awaitRoom(POLL.toNanos())) {
                    lastNanos = nanoTime.getAsLong(); // the applier is slow, and not the sender
                    continue;
                }
                ByteBuffer frame = pull.next(POLL);
                if (frame != null) {
                    pass(transfer, frame, pull);
                    lastNanos = nanoTime.getAsLong();
                    logProgress(transfer, from, lastNanos);
                } else if (nanoTime.getAsLong() - lastNanos > SILENCE_NANOS) {
                    throw new SnapshotPullException(true, "no frame for a long time");
                }
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("unexpected interrupt of this thread", interrupted);
        }
    }

    /** Verifies a frame, and passes it to the applier. */
    private void pass(Transfer transfer, ByteBuffer frame, SnapshotPull pull) throws SnapshotPullException {
        LargeValues.requireHeapFor(frame.remaining());
        DecodedFrame decoded = transfer.decoder.decode(frame, () -> pull.recycle(frame));
        requireUsable(transfer.reader.header());
        transfer.pipe.add(decoded);
        transfer.bytes += decoded.bytes();
        mostReceived.accumulate(transfer.bytes);
        applier.install(transfer.pipe);
    }

    private void logProgress(Transfer transfer, MemberId from, long nowNanos) {
        if (nowNanos - nextProgressNanos >= 0) {
            nextProgressNanos = nowNanos + PROGRESS_NANOS;
            LOG.infof("still fetching a snapshot from member %s: %d bytes so far", from, transfer.bytes);
        }
    }

    private void requireUsable(SnapshotHeader header) throws SnapshotPullException {
        if (!header.genesis().equals(genesis)) {
            throw new SnapshotPullException(false, "the snapshot belongs to another cluster");
        }
        if (!applier.canInstall(header.slot())) {
            throw new SnapshotPullException(false, "the snapshot is older than the state of this member");
        }
    }
}
