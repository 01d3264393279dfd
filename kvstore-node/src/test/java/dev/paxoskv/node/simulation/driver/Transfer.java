package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Transfers a snapshot between two nodes. Threads of the sender read it, and a thread of the receiver takes it. */
final class Transfer implements SnapshotPull {
    private static final long POLL_NANOS = 2_000_000;
    private static final int WINDOW = 2;

    private final Scheduler scheduler;
    private final Host from;
    private final Replica sender;
    private final Link link;
    private final Deque<byte[]> frames = new ArrayDeque<>();
    private @Nullable String ended;
    private boolean closed;

    Transfer(Scheduler scheduler, Host from, Host to, Link link, long capture, FramePosition position)
            throws SnapshotPullException {
        this.scheduler = scheduler;
        this.link = link;
        this.from = from;
        Replica there = from.replica();
        if (there == null || link.isCut()) {
            throw new SnapshotPullException(true, "not connected");
        }
        this.sender = there;
        from.run(() -> {
            try (FrameSource source = sender.snapshots().open(to.id(), capture).join()) {
                send(source, position);
            } catch (RuntimeException rejected) {
                ended = String.valueOf(rejected.getMessage());
            }
        });
    }

    private void send(FrameSource source, FramePosition first) {
        FramePosition position = first;
        while (!closed) {
            if (frames.size() >= WINDOW || link.isCut()) {
                scheduler.sleep(POLL_NANOS);
                continue;
            }
            Frame frame = source.read(position);
            frames.add(frame.bytes());
            position = frame.next();
        }
    }

    @Override
    public @Nullable ByteBuffer next(Duration patience) throws SnapshotPullException {
        long end = scheduler.now() + patience.toNanos();
        while (frames.isEmpty() && scheduler.now() < end) {
            if (from.replica() != sender) {
                throw new SnapshotPullException(true, "the connection was lost");
            }
            if (ended != null) {
                throw new SnapshotPullException(false, ended);
            }
            scheduler.sleep(POLL_NANOS);
        }
        if (frames.isEmpty()) {
            return null;
        }
        return ByteBuffer.wrap(frames.remove());
    }

    @Override
    public void recycle(ByteBuffer frame) {
        frame.clear().put(new byte[frame.capacity()]); // the transport reuses it
    }

    @Override
    public void close() {
        closed = true;
    }
}
