package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallLimitsTest {
    private static final int USUAL_BUFFER = 32 << 10;

    private final CallLimits limits =
            new CallLimits(new PortBudgets(1000, 1000, 1000, MemoryLimits.ofPort()), NodeTls.OFF);
    private final Channel busy = new EmbeddedChannel();
    private final Channel neighbor = new EmbeddedChannel();

    /** Lasting calls also count for the whole process. */
    @AfterEach
    void endCalls() {
        ClientConnection.of(busy).scope().end();
        ClientConnection.of(neighbor).scope().end();
    }

    @Test
    void onlyTheFirstWatchStreamsOfAConnectionGetLargeBuffers() {
        assertThat(IntStream.range(0, 64).map(_ -> open(busy, WatchGrpc.getWatchMethod())))
                .containsOnly(USUAL_BUFFER);
        assertThat(open(busy, WatchGrpc.getWatchMethod())).isEqualTo(128);

        assertThat(open(busy, LeaseGrpc.getLeaseKeepAliveMethod())).isEqualTo(USUAL_BUFFER);
        assertThat(open(neighbor, WatchGrpc.getWatchMethod())).isEqualTo(USUAL_BUFFER);
    }

    /** Starts a call, and returns how many bytes gRPC would buffer for it if its client did not read. */
    private <Q, A> int open(Channel connection, MethodDescriptor<Q, A> method) {
        AtomicInteger buffer = new AtomicInteger(USUAL_BUFFER);
        ServerCall<Q, A> call = new StubCall<>(method) {
            @Override
            public Attributes getAttributes() {
                return CallAttributes.of(connection, null);
            }

            @Override
            public void setOnReadyThreshold(int bytes) {
                buffer.set(bytes);
            }
        };
        limits.interceptCall(call, new Metadata(), (_, _) -> new ServerCall.Listener<>() {});
        return buffer.get();
    }
}
