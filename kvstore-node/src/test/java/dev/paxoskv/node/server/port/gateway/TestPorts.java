package dev.paxoskv.node.server.port.gateway;

import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.etcd.ElementLimits;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.service.audit.AuditLog;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates the HTTP side of a port for tests that build their own gRPC server. */
public final class TestPorts {
    static final ElementLimits ELEMENTS = ElementLimits.of(RequestSize.DEFAULT, 1000);

    private TestPorts() {}

    public static HttpPort of(List<ServerServiceDefinition> services, @Nullable RestRelay rest) {
        return new HttpPort(
                new WebPageGuard(new KnownHosts(Set.of(), _ -> false), AuditLog.off()),
                services,
                rest,
                new Probes(
                        new LocalKeyValueService()::status,
                        _ -> CompletableFuture.completedFuture(true),
                        Optional::empty,
                        Runnable::run),
                new HttpLimits(new PortBudgets(10, 100, 10, MemoryLimits.ofPort()), 10, 1 << 20, ELEMENTS));
    }
}
