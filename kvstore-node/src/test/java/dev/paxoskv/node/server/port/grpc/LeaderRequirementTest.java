package dev.paxoskv.node.server.port.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderRequirementTest {
    private static final String SERVED = "served";
    private static final String REJECTED = "etcdserver: no leader";

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private boolean hasLeader;
    private LeaderRequirement requirement;

    @BeforeEach
    void start() {
        clock.freezeTime();
        requirement = new LeaderRequirement(() -> hasLeader, () -> false, clock.eventLoop());
    }

    @Test
    void callsOutlastEachShortElection() {
        for (int election = 0; election < 2; election++) {
            hasLeader = false;
            passSecond();
            assertThat(call(KVGrpc.getPutMethod(), true)).isEqualTo(SERVED);
            passSecond();
            assertThat(call(KVGrpc.getPutMethod(), true)).isEqualTo(REJECTED);
            assertThat(call(KVGrpc.getPutMethod(), false)).isEqualTo(SERVED);
            hasLeader = true;
            assertThat(call(KVGrpc.getPutMethod(), true)).isEqualTo(SERVED);
            passSecond();
        }
    }

    @Test
    void newWatchesAreRejectedAtOnce() {
        assertThat(call(WatchGrpc.getWatchMethod(), true)).isEqualTo(REJECTED);
    }

    private void passSecond() {
        for (int half = 0; half < 2; half++) {
            clock.advanceTimeBy(500, TimeUnit.MILLISECONDS);
            clock.runScheduledPendingTasks();
        }
    }

    private <Q, A> String call(MethodDescriptor<Q, A> method, boolean needsLeader) {
        StringBuilder outcome = new StringBuilder();
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), Boolean.toString(needsLeader));
        ServerCall<Q, A> call = new StubCall<>(method) {
            @Override
            public void close(Status status, Metadata trailers) {
                outcome.append(status.getDescription());
            }
        };
        requirement.interceptCall(call, headers, (_, _) -> {
            outcome.append(SERVED);
            return new ServerCall.Listener<>() {};
        });
        return outcome.toString();
    }
}
