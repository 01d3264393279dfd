package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Turns;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The gRPC server with a store in the same process. To try it, run {@code LocalEtcd [PORT]}. It stops at the end of its
 * input.
 */
public final class LocalEtcd implements AutoCloseable {

    private static final int DEFAULT_PORT = 5000;

    final LocalKeyValueService store = new LocalKeyValueService();
    final LocalClusterAdmin cluster = new LocalClusterAdmin(store);
    final CompositeMeterRegistry meters = new CompositeMeterRegistry().add(new SimpleMeterRegistry());
    final BlockingQueue<String> audited = new LinkedBlockingQueue<>();
    final Turns turns;
    /** The port on which the server listens. */
    public final int port;

    private volatile LongSupplier leaseClock = System::nanoTime;
    final LeaseKeeper leases = new LeaseKeeper(store, RenewalBackup.NONE, () -> leaseClock.getAsLong());
    private final Authenticator authenticator = new Authenticator(store, 1000, System::currentTimeMillis, List.of());
    private final NodeTls tls;
    private final ClientLimits limits;
    private final AuditLog audit = AuditLog.to(audited::add, InstantSource.system());
    private final Services services;
    private final EtcdServer server;

    /** Starts a server on a port; 0 selects a free one. */
    public LocalEtcd(int port) throws IOException {
        this(port, NodeTls.OFF, ClientLimits.ofNode());
    }

    LocalEtcd(ClientLimits limits) throws IOException {
        this(0, NodeTls.OFF, limits);
    }

    LocalEtcd(int port, NodeTls tls) throws IOException {
        this(port, tls, ClientLimits.ofNode());
    }

    LocalEtcd(Function<LocalKeyValueService, Turns> scheduler) throws IOException {
        this(0, NodeTls.OFF, ClientLimits.ofNode(), scheduler);
    }

    private LocalEtcd(int port, NodeTls tls, ClientLimits limits) throws IOException {
        this(port, tls, limits, store -> new Turns(store, ReplicaOptions.defaults()));
    }

    private LocalEtcd(int port, NodeTls tls, ClientLimits limits, Function<LocalKeyValueService, Turns> scheduler)
            throws IOException {
        turns = scheduler.apply(store);
        this.limits = limits;
        this.tls = tls;
        services = new Services(
                new Services.Backend(store, store, store, cluster, cluster, store.watches(), leases),
                turns,
                authenticator,
                tls,
                audit);
        server = server();
        this.port = server.start("127.0.0.1", port);
    }

    /** Creates another server for the same store, which does not listen yet. */
    EtcdServer server() {
        return new EtcdServer(
                services,
                new RequestMetrics(meters),
                new EtcdMetrics(),
                tls,
                audit,
                new KnownHosts(Set.of("kv.example.org"), tls::isCertifiedFor),
                limits);
    }

    /** No lease expires during these steps, however long they take. */
    void beforeAnyLeaseExpires(Runnable steps) {
        long now = System.nanoTime();
        leaseClock = () -> now;
        try {
            steps.run();
        } finally {
            leaseClock = System::nanoTime;
        }
    }

    @Override
    public void close() {
        server.stop(Duration.ofSeconds(5));
        services.close();
        leases.close();
        authenticator.close();
    }

    public static void main(String[] arguments) throws IOException {
        int port = arguments.length == 0 ? DEFAULT_PORT : Integer.parseInt(arguments[0]);
        try (LocalEtcd etcd = new LocalEtcd(port)) {
            System.out.println("etcd v3 on 127.0.0.1:" + etcd.port + "; end the input to stop");
            while (System.in.read() >= 0) {
                // ignores the input
            }
        }
    }
}
