package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.peers.SnapshotServer.SnapshotUnavailableException;
import dev.paxoskv.peer.v1.SnapshotFrame;
import dev.paxoskv.peer.v1.SnapshotRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends snapshots to members that lag far behind: a few at a time, on separate threads, each as fast as its receiver reads. */
final class SnapshotStreams {
    /** Maximum number of concurrent transfers; further callers retry, here or at another member. */
    private static final int MAX_STREAMS = 4;

    private static final int THREADS = 2;

    private final InboundStreams inbound;
    private final SnapshotServer server;
    private final SharedStanding standing;
    private final AtomicInteger open = new AtomicInteger();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> Thread.ofPlatform().daemon().name("snapshot-send").unstarted(task),
            new ThreadPoolExecutor.DiscardPolicy());

    SnapshotStreams(InboundStreams inbound, SnapshotServer server, SharedStanding standing) {
        this.standing = standing;
        this.inbound = inbound;
        this.server = server;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Starts a transfer for a caller, once its connection is prepared. Does not block. */
    void open(
            SnapshotRequest request,
            Caller caller,
            ServerCallStreamObserver<SnapshotFrame> replies,
            Function<Caller, CompletableFuture<Void>> prepare) {
        if (inbound.admit(request.getHello(), caller) instanceof Admission.Denied denied) {
            reject(replies, Status.PERMISSION_DENIED, denied.text());
        } else if (standing.verdict().isDisputed()) {
            rejectAsDisputed(replies);
        } else if (open.incrementAndGet() > MAX_STREAMS) {
            open.decrementAndGet();
            reject(replies, Status.RESOURCE_EXHAUSTED, "too many snapshot transfers; retry later");
        } else {
            start(request, replies, prepare.apply(caller));
        }
    }

    private void start(
            SnapshotRequest request,
            ServerCallStreamObserver<SnapshotFrame> replies,
            CompletableFuture<Void> prepared) {
        Sending sending;
        try {
            sending = new Sending(replies, position(request));
        } catch (SnapshotException malformed) {
            open.decrementAndGet();
            reject(replies, Status.INVALID_ARGUMENT, String.valueOf(malformed.getMessage()));
            return;
        }
        replies.setOnReadyHandler(sending::wake);
        replies.setOnCancelHandler(sending::cancel);
        MemberId from = new MemberId(request.getHello().getFromMember());
        var _ = prepared.thenCompose(_ -> server.open(from, request.getCapture()))
                .whenComplete(sending::opened);
    }

    private static FramePosition position(SnapshotRequest request) {
        return request.getPosition().isEmpty()
                ? FramePosition.startFor(SnapshotFormat.BY_REVISION)
                : FramePosition.decode(request.getPosition().toByteArray());
    }

    private static void reject(ServerCallStreamObserver<SnapshotFrame> replies, Status status, String text) {
        replies.onError(status.withDescription(text).asRuntimeException());
    }

    /** After this status, a receiver of any version pauses, and resumes the transfer if the dispute has ended. */
    private static void rejectAsDisputed(ServerCallStreamObserver<SnapshotFrame> replies) {
        reject(
                replies,
                Status.UNAVAILABLE,
                "its data differs from that of another member, and no majority has confirmed it");
    }

    /** Ends the threads after their current frame. */
    void stop() {
        threads.shutdown();
    }

    /** An outgoing snapshot. One thread at a time reads and sends frames, whenever the network can send more. */
    private final class Sending implements Runnable {
        private final ServerCallStreamObserver<SnapshotFrame> replies;
        private final AtomicInteger wakes = new AtomicInteger();
        private FramePosition position;
        private @Nullable FrameSource source;
        private boolean ended;
        private volatile boolean canceled;

        Sending(ServerCallStreamObserver<SnapshotFrame> replies, FramePosition position) {
            this.replies = replies;
            this.position = position;
        }

        synchronized void opened(@Nullable FrameSource opened, @Nullable Throwable failure) {
            if (opened == null) {
                fail(failure);
            } else if (ended) {
                opened.close();
            } else {
                source = opened;
                wake();
            }
        }

        void wake() {
            if (wakes.getAndIncrement() == 0) {
                threads.execute(this);
            }
        }

        @Override
        public void run() {
            int seen;
            do {
                seen = wakes.get();
                sendWhileReady();
            } while (!wakes.compareAndSet(seen, 0));
        }

        private synchronized void sendWhileReady() {
            try {
                while (source != null && !ended && !canceled && replies.isReady()) {
                    if (standing.verdict().isDisputed()) {
                        end();
                        rejectAsDisputed(replies);
                        return;
                    }
                    Frame frame = source.read(position);
                    ByteString bytes = ByteString.copyFrom(frame.rope().slices().stream()
                            .map(UnsafeByteOperations::unsafeWrap)
                            .toList());
                    replies.onNext(SnapshotFrame.newBuilder().setFrame(bytes).build());
                    position = frame.next();
                    if (position.isEnd()) {
                        replies.onCompleted();
                        end();
                    }
                }
            } catch (RuntimeException failure) {
                fail(failure);
            }
            if (canceled) {
                end();
            }
        }

        /** The receiver disconnected. */
        void cancel() {
            canceled = true;
            wake();
        }

        private void fail(@Nullable Throwable failure) {
            Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
            boolean wasOpen = !ended;
            end();
            if (wasOpen && !canceled) {
                reject(replies, statusOf(cause), cause == null ? "no snapshot" : String.valueOf(cause.getMessage()));
            }
        }

        private static Status statusOf(@Nullable Throwable cause) {
            if (cause instanceof SnapshotUnavailableException unavailable) {
                return unavailable.isGone() ? Status.NOT_FOUND : Status.RESOURCE_EXHAUSTED;
            }
            return cause instanceof IllegalStateException ? Status.NOT_FOUND : Status.INTERNAL;
        }

        private synchronized void end() {
            if (ended) {
                return;
            }
            ended = true;
            open.decrementAndGet();
            if (source != null) {
                source.close();
            }
        }
    }
}
