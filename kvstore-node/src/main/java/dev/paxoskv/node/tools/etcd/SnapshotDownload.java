package dev.paxoskv.node.tools.etcd;

import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.SnapshotRequest;
import dev.paxoskv.etcd.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The bytes of a snapshot of etcd, at a rate that leaves the member to its clients. Reads throw {@link StoreFailure}. */
final class SnapshotDownload extends InputStream {
    private static final long NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / 25_000_000;
    /** Shorter sleeps are too inexact. */
    private static final int BYTES_PER_SLEEP = 128 << 10;

    private static final int MESSAGES_AHEAD = 4;

    private final StoreMember member;
    private final ClientCall<SnapshotRequest, SnapshotResponse> call;
    private final Duration silence;
    private final BlockingQueue<Part> parts = new ArrayBlockingQueue<>(MESSAGES_AHEAD + 1);
    private Part part = new Part(ByteBuffer.allocate(0), null);
    private long pacedAt = System.nanoTime();
    private long unpacedBytes;

    private record Part(ByteBuffer bytes, @Nullable Status end) {}

    SnapshotDownload(StoreMember member, Channel channel, Duration silence) {
        this.member = member;
        this.silence = silence;
        call = channel.newCall(MaintenanceGrpc.getSnapshotMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(SnapshotResponse message) {
                        parts.add(new Part(message.getBlob().asReadOnlyByteBuffer(), null));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        parts.add(new Part(ByteBuffer.allocate(0), status));
                    }
                },
                new Metadata());
        call.sendMessage(SnapshotRequest.getDefaultInstance());
        call.halfClose();
        call.request(MESSAGES_AHEAD);
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        while (length > 0 && !part.bytes().hasRemaining()) {
            Status end = part.end();
            if (end == null) {
                part = next();
            } else if (end.isOk()) {
                return -1;
            } else {
                throw member.failure(end);
            }
        }
        int count = Math.min(length, part.bytes().remaining());
        part.bytes().get(into, offset, count);
        unpacedBytes += count;
        return count;
    }

    private Part next() {
        try {
            if (unpacedBytes >= BYTES_PER_SLEEP) {
                TimeUnit.NANOSECONDS.sleep(pacedAt + unpacedBytes * NANOS_PER_BYTE - System.nanoTime());
                pacedAt = System.nanoTime();
                unpacedBytes = 0;
            }
            Part next = parts.poll(silence.toNanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw member.failure(Status.DEADLINE_EXCEEDED);
            }
            call.request(1);
            return next;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw member.failure(Status.CANCELLED);
        }
    }

    @Override
    public void close() {
        call.cancel("closed", null);
    }
}
