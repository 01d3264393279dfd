package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import io.grpc.Context;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.EventLoopGroup;
import java.util.List;

/** The adapters of etcd's services, without any guard or limit. */
public final class EtcdApi {
    /** The identified request of a call. gRPC has no other way from an interceptor to a method. */
    public static final Context.Key<RequestContext> REQUEST = Context.key("request");

    private final Calls calls;
    private final EventLoopGroup workers;
    private final HealthService health;

    /** Ends when the node begins to stop. */
    private final Scope serving = new Scope();

    public EtcdApi(Services services, RequestMetrics metrics, EventLoopGroup workers) {
        this.workers = workers;
        calls = new Calls(services, new EventLoops(workers), metrics);
        health = new HealthService(services::status, calls.loops(), workers);
    }

    /** The context of the call that starts on this thread. Ask once, and pass it on. */
    public static RequestContext request() {
        RequestContext known = REQUEST.get();
        return known == null ? new RequestContext() : known;
    }

    /** Creates the services that need to know their client. */
    public List<ServerServiceDefinition> services(NodeTls tls, int watchersOfConnection, boolean servesRest) {
        KvService keys = new KvService(calls);
        return List.of(
                keys.bindService(),
                ExplainedDenials.in(new SessionService(calls).definition(keys)),
                new WatchService(calls, workers, watchersOfConnection).definition(),
                new LeaseService(calls, serving).bindService(),
                new LockService(calls).bindService(),
                new ElectionService(calls).bindService(),
                new ClusterService(calls, tls.scheme(), tls.peerScheme()).bindService(),
                new MaintenanceService(calls, servesRest).bindService(),
                ExplainedDenials.in(new FollowService(calls).bindService()),
                new AuthService(calls).bindService());
    }

    public ServerServiceDefinition health() {
        return health.bindService();
    }

    /** Tells the clients that renew leases or follow the health of the node that it stops. */
    public void drain() {
        health.end();
        serving.end();
    }
}
