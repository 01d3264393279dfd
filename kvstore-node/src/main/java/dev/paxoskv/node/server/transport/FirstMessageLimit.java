package dev.paxoskv.node.server.transport;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Limits the first message of a call, with which the caller introduces itself. Later messages may be large, and need far more
 * memory than their size if they have many small parts. Unknown callers must not be able to send them.
 */
final class FirstMessageLimit extends ServerStreamTracer {
    private static final int MAX_BYTES = 256 << 10;

    /** The introductions of members have less. They are accepted even if others have used all memory for first messages. */
    private static final int SMALL = 16 << 10;

    /** The time in which a first message has to arrive. Otherwise it would keep its share of the memory. */
    private static final int ARRIVAL_SECONDS = 10;

    private final PeerConnections connections;
    private final Semaphore memory;
    private @Nullable ScheduledFuture<?> deadline;
    private PeerConnections.@Nullable Connection connection;
    private long bytes;
    private int taken;
    private boolean arrived;

    private FirstMessageLimit(PeerConnections connections, Semaphore memory) {
        this.connections = connections;
        this.memory = memory;
    }

    /**
     * Limits all calls of a server.
     *
     * @param bytes the memory limit for all their incomplete first messages
     */
    static ServerStreamTracer.Factory factory(PeerConnections connections, int bytes) {
        Semaphore memory = new Semaphore(bytes);
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new FirstMessageLimit(connections, memory);
            }
        };
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        connections.of(call.getAttributes()).ifPresent(its -> {
            connection = its;
            deadline = its.closeAfter(ARRIVAL_SECONDS);
        });
    }

    /** Called for each part, before the message is complete. The exception ends the call. */
    @Override
    public void inboundWireSize(long more) {
        if (arrived) {
            return;
        }
        bytes += more;
        if (bytes > MAX_BYTES) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("malformed: the first message has more than " + MAX_BYTES + " bytes")
                    .asRuntimeException();
        }
        if (bytes > SMALL) {
            take((int) bytes - taken);
        }
    }

    private void take(int missing) {
        if (!memory.tryAcquire(missing)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("too many first messages arrive at once; try again later")
                    .asRuntimeException();
        }
        taken += missing;
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long size) {
        if (number == 1 && connection != null) { // the introduction has been judged
            connections.allowLargeFrames(connection);
        }
        arrived = true;
        release();
    }

    @Override
    public void streamClosed(Status status) {
        release();
    }

    private void release() {
        memory.release(taken);
        taken = 0;
        if (deadline != null) {
            deadline.cancel(false);
        }
    }
}
