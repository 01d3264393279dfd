package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.service.Logins;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.stream.Stream;

/** The checks of the {@link Gate} as interceptors: for gRPC on both ports, and for the JSON gateway. */
public record GrpcGate(
        CallLimits limits,
        LeaderRequirement leader,
        Dismissal dismissal,
        Detours detours,
        AbortDrain abortDrain,
        NodeTls tls,
        Logins logins) {
    /** Puts the checks before a service, up to the last one that it needs. */
    public ServerServiceDefinition guard(ServerServiceDefinition service, Gate.Check last) {
        return ServerInterceptors.interceptForward(
                service,
                Stream.of(Gate.Check.values())
                        .filter(check -> check.compareTo(last) <= 0)
                        .flatMap(this::interceptors)
                        .toList());
    }

    private Stream<ServerInterceptor> interceptors(Gate.Check check) {
        return switch (check) {
            // a browser cannot speak gRPC, and the gateway's WebPageGuard runs before a request becomes a call
            case ORIGIN -> Stream.of();
            case CALLS -> Stream.of(limits);
            case STANDING -> Stream.of(detours, leader, dismissal, abortDrain);
            case CERTIFICATE -> Stream.of(new AuditedCalls(logins), tls.clientGuard());
            case LOGIN -> Stream.of(new Callers(logins));
        };
    }
}
