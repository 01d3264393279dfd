package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.config.NodeConfig;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.audit.AuditLog;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Provides the node of this process to Quarkus' beans, which serve HTTP. */
final class NodeBeans {
    NodeBeans() {}

    @Produces
    @Singleton
    static NodeConfig config() {
        return Server.current().config();
    }

    @Produces
    @Singleton
    static KnownHosts knownHosts() {
        return Server.current().knownHosts();
    }

    @Produces
    @Singleton
    static EtcdServer etcd() {
        return Server.current().etcd();
    }

    @Produces
    @Singleton
    static NodeTls tls() {
        return Server.current().tls();
    }

    @Produces
    @Singleton
    static StartupGate service() {
        return Server.current().service();
    }

    @Produces
    @Singleton
    static AuditLog auditLog() {
        return Server.current().auditLog();
    }

    @Produces
    @Singleton
    static Services services(@ConfigProperty(name = "quarkus.application.version") String version) {
        Server.current().services().overview().version(version);
        return Server.current().services();
    }
}
