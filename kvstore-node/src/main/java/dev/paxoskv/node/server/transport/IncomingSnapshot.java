package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.SnapshotRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A download of a snapshot, over a connection of its own, so that it does not delay other messages. The number of waiting
 * frames is limited by the number of requested ones.
 */
final class IncomingSnapshot implements SnapshotPull, ClientResponseObserver<SnapshotRequest, ByteBuffer> {
    /** Maximum number of frames in flight. */
    private static final int AHEAD = 4;

    private static final int MESSAGE_OVERHEAD_BYTES = 64;

    private final ManagedChannel channel;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final FrameMarshaller marshaller = new FrameMarshaller();
    private @Nullable ClientCallStreamObserver<SnapshotRequest> call;

    /** The received frames. */
    private sealed interface Event {
        record Arrived(ByteBuffer frame) implements Event {}

        record Ended(SnapshotPullException why) implements Event {}
    }

    private IncomingSnapshot(ManagedChannel channel) {
        this.channel = channel;
    }

    static IncomingSnapshot begin(PeerChannels channels, String address, SnapshotRequest request)
            throws SnapshotPullException {
        ManagedChannel channel;
        try {
            channel = channels.openForSnapshot(address, Frame.MAX_BYTES + MESSAGE_OVERHEAD_BYTES);
        } catch (IllegalArgumentException unusable) {
            throw new SnapshotPullException(false, address + " is not a valid address: " + unusable.getMessage());
        }
        IncomingSnapshot begun = new IncomingSnapshot(channel);
        MethodDescriptor<SnapshotRequest, ByteBuffer> pull = PeerGrpc.getPullSnapshotMethod().toBuilder(
                        PeerGrpc.getPullSnapshotMethod().getRequestMarshaller(), begun.marshaller)
                .build();
        ClientCalls.asyncServerStreamingCall(channel.newCall(pull, CallOptions.DEFAULT), request, begun);
        return begun;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SnapshotRequest> starting) {
        call = starting;
        starting.disableAutoRequestWithInitial(AHEAD);
    }

    // --- network thread ---

    @Override
    public void onNext(ByteBuffer frame) {
        events.add(new Event.Arrived(frame));
    }

    @Override
    public void onError(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        boolean lost = status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.CANCELLED;
        events.add(new Event.Ended(new SnapshotPullException(
                lost, status.getDescription() == null ? status.getCode().name() : status.getDescription())));
    }

    @Override
    public void onCompleted() {
        events.add(new Event.Ended(new SnapshotPullException(false, "the sender reported the end of the stream")));
    }

    // --- receiving thread ---

    @Override
    public @Nullable ByteBuffer next(Duration patience) throws SnapshotPullException, InterruptedException {
        Event event = events.poll(patience.toNanos(), TimeUnit.NANOSECONDS);
        return switch (event) {
            case null -> null;
            case Event.Arrived(ByteBuffer frame) -> {
                if (call != null) {
                    call.request(1);
                }
                yield frame;
            }
            case Event.Ended(SnapshotPullException why) -> {
                events.add(event); // for later calls
                throw why;
            }
        };
    }

    @Override
    public void recycle(ByteBuffer frame) {
        marshaller.recycle(frame);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        events.add(new Event.Ended(new SnapshotPullException(false, "the transfer was canceled")));
    }
}
