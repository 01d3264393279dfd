package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import dev.paxoskv.node.server.replica.NodeAdmin;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.SnapshotService;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.metrics.EtcdMetrics;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import dev.paxoskv.node.server.watch.Watches;
import io.quarkus.test.junit.QuarkusTestProfile;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the HTTP API with a store in the same process. All tests of the package share it, so that the server starts once. */
public final class LocalStoreProfile implements QuarkusTestProfile {
    /** Fewer than a node allows, so that a test can exceed it quickly. */
    static final int MAX_CONNECTIONS = 2_000;

    /** Starts no node, but sets the option that a node sets; see {@link RawRoutes}. */
    @Override
    public Map<String, String> getConfigOverrides() {
        return Map.of(
                "quarkus.arc.exclude-types",
                "dev.paxoskv.node.server.runtime.*",
                RawRoutes.ANY_URI,
                "true",
                // a flood must reach the limit on a slow machine too
                "quarkus.http.limits.rst-flood-max-rst-frame-per-window",
                "900",
                "quarkus.http.limits.rst-flood-window-duration",
                "5M",
                "quarkus.http.limits.max-connections",
                Integer.toString(MAX_CONNECTIONS));
    }

    @Override
    public Set<Class<?>> getEnabledAlternatives() {
        return Set.of(LocalStore.class);
    }

    /** The lines of the audit log. */
    public record AuditLines(BlockingQueue<String> lines) {}

    /** The client gRPC port, which serves the same store. */
    public record ClientPort(int number) {}

    /** Replaces the store of the node. */
    @Alternative
    @Singleton
    public static class LocalStore {

        private final LocalKeyValueService store = new LocalKeyValueService();
        private final LocalClusterAdmin admin = new LocalClusterAdmin(store);
        private final AuditLines audited = new AuditLines(new LinkedBlockingQueue<>());
        private final AtomicLong seconds = new AtomicLong();
        private int clientPort;

        /** For the HTTP API. */
        @Produces
        @Singleton
        @Typed({ReplicatedStore.class, SnapshotService.class})
        LocalKeyValueService service() {
            return store;
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        NodeTls tls() {
            return NodeTls.OFF;
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        Authenticator authenticator() {
            return new Authenticator(store, 1000, System::currentTimeMillis, List.of());
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        AuditLog auditLog() {
            // the clock advances by 10 s per entry, so that the rate limit omits none
            return AuditLog.to(audited.lines()::add, () -> Instant.ofEpochSecond(seconds.addAndGet(10)));
        }

        /** For the tests. */
        @Produces
        @Singleton
        AuditLines auditLines() {
            return audited;
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        LeaseKeeper leases() {
            return new LeaseKeeper(store, RenewalBackup.NONE, System::nanoTime);
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        Watches watches() {
            return store.watches();
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        KnownHosts hosts() {
            return new KnownHosts(
                    Set.of("kv.example.org", "etcd.example.org"), Set.of("kv.example.org"), "kv.example.net"::equals);
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        @Typed({ClusterAdmin.class, NodeAdmin.class})
        LocalClusterAdmin ports() {
            return admin;
        }

        /** For the tests. */
        @Produces
        @Singleton
        @Typed(LocalClusterAdmin.class)
        LocalClusterAdmin admin() {
            return admin;
        }

        /** For the tests. */
        @Produces
        @Singleton
        @Typed(LocalKeyValueService.class)
        LocalKeyValueService store() {
            return store;
        }

        /** For gRPC on the HTTP port. It also listens on a client port of its own. */
        @Produces
        @Singleton
        EtcdServer etcd(Services services, RequestMetrics metrics, NodeTls tls, AuditLog audit, KnownHosts hosts)
                throws IOException {
            EtcdServer server = new EtcdServer(services, metrics, new EtcdMetrics(), tls, audit, hosts);
            clientPort = server.start("127.0.0.1", 0);
            return server;
        }

        void stop(@Disposes EtcdServer server) {
            server.stop(Duration.ZERO);
        }

        /** For the tests. */
        @Produces
        @Singleton
        ClientPort clientPort(EtcdServer started) {
            return new ClientPort(clientPort);
        }

        /** For the HTTP API. */
        @Produces
        @Singleton
        Services services(LeaseKeeper leases, Authenticator authenticator, NodeTls tls, AuditLog audit) {
            return new Services(
                    new Services.Backend(store, store, store, admin, admin, store.watches(), leases),
                    authenticator,
                    tls,
                    audit);
        }
    }
}
