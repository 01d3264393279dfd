package dev.paxoskv.node.server.api.rest;

import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import dev.paxoskv.node.server.service.Services;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Locale;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/**
 * The health checks under {@code /q/health}. Started: the data is open. Live: the node has no error that a restart could
 * fix; the loss of quorum is no such error. Ready: the node serves linearizable requests.
 */
@Singleton
public class HealthChecks {

    private final Services services;

    HealthChecks(Services services) {
        this.services = services;
    }

    @Produces
    @Singleton
    @Startup
    HealthCheck started() {
        return () -> response("started", services.status().state() != State.STARTING);
    }

    @Produces
    @Singleton
    @Liveness
    HealthCheck live() {
        return () -> response("live", EtcdProbe.isLive(services.status()));
    }

    @Produces
    @Singleton
    @Readiness
    HealthCheck ready() {
        return () -> response("ready", services.status().isReady());
    }

    private HealthCheckResponse response(String name, boolean up) {
        NodeStatus status = services.status();
        return HealthCheckResponse.named(name)
                .status(up)
                .withData("state", status.state().name().toLowerCase(Locale.ROOT))
                .withData("space", status.space().state().name().toLowerCase(Locale.ROOT))
                .withData("detail", up ? "" : EtcdProbe.reason(status))
                .build();
    }
}
