package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.api.LocalClusterAdmin;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import dev.paxoskv.node.server.api.rest.request.Exchanges;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.metrics.RequestMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;

/** The services of a store in the same process, for tests that have a server of their own. */
public final class LocalServices {
    private LocalServices() {}

    /** The services without TLS and without an audit log. */
    public static Services of(LocalKeyValueService store) {
        return of(store, NodeTls.OFF, AuditLog.off());
    }

    public static Services of(NodeTls tls, AuditLog audit) {
        return of(new LocalKeyValueService(), tls, audit);
    }

    private static Services of(LocalKeyValueService store, NodeTls tls, AuditLog audit) {
        LocalClusterAdmin admin = new LocalClusterAdmin(store);
        LeaseKeeper leases = new LeaseKeeper(store, RenewalBackup.NONE, System::nanoTime);
        return new Services(
                new Services.Backend(store, store, store, admin, admin, store.watches(), leases),
                new Authenticator(store, 1000, System::currentTimeMillis, List.of()),
                tls,
                audit);
    }

    public static Exchanges exchanges(Services services) {
        return new Exchanges(services, new RequestMetrics(new SimpleMeterRegistry()), new BodyBudget());
    }

    public static Exchanges exchanges() {
        return exchanges(of(NodeTls.OFF, AuditLog.off()));
    }
}
