package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.HealthCheckRequest;
import dev.paxoskv.etcd.HealthCheckResponse;
import dev.paxoskv.etcd.HealthCheckResponse.ServingStatus;
import dev.paxoskv.etcd.HealthGrpc;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.api.etcd.EventLoops.EventLoop;
import dev.paxoskv.node.server.replica.NodeStatus;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * gRPC's standard service {@code grpc.health.v1.Health}, for probes and load balancers. As in etcd, the only name with a status
 * is the empty one, for the whole node. The status does not depend on a leader.
 */
final class HealthService extends HealthGrpc.HealthImplBase {

    private final Supplier<NodeStatus> node;
    private final EventLoops loops;
    private final Set<HealthStream> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean ending;

    /**
     * The service.
     *
     * @param timer looks for changes of the status
     */
    HealthService(Supplier<NodeStatus> node, EventLoops loops, ScheduledExecutorService timer) {
        this.node = node;
        this.loops = loops;
        var _ = PeriodicTasks.repeatOn(timer, "health streams", Duration.ofSeconds(1), this::report);
    }

    /** Ends the streams of all clients: they can continue at another node. Thread-safe. */
    void end() {
        ending = true;
        report();
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    private ServingStatus status() {
        return node.get().serves() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> client) {
        if (request.getService().isEmpty()) {
            client.onNext(response(status()));
            client.onCompleted();
        } else {
            client.onError(Status.NOT_FOUND.withDescription("unknown service").asRuntimeException());
        }
    }

    @Override
    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> client) {
        Supplier<ServingStatus> status =
                request.getService().isEmpty() ? this::status : () -> ServingStatus.SERVICE_UNKNOWN;
        HealthStream stream =
                new HealthStream((ServerCallStreamObserver<HealthCheckResponse>) client, status, loops.current());
        streams.add(stream);
        stream.client.setOnCancelHandler(() -> streams.remove(stream));
        stream.report();
    }

    private void report() {
        streams.forEach(stream -> stream.loop.execute(stream::report));
    }

    /** A client that gets each change of a status. Runs on the event loop of its connection. */
    private final class HealthStream {
        private final ServerCallStreamObserver<HealthCheckResponse> client;
        private final Supplier<ServingStatus> status;
        private final EventLoop loop;
        private ServingStatus sent = ServingStatus.UNKNOWN;

        HealthStream(
                ServerCallStreamObserver<HealthCheckResponse> client, Supplier<ServingStatus> status, EventLoop loop) {
            this.client = client;
            this.status = status;
            this.loop = loop;
        }

        void report() {
            ServingStatus now = status.get();
            if (ending) {
                end();
            } else if (now != sent && client.isReady()) {
                sent = now;
                client.onNext(response(now));
            }
        }

        private void end() {
            if (streams.remove(this)) {
                client.onError(EtcdErrors.serverStopped());
            }
        }
    }
}
