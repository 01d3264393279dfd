package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.PortBudgets;
import java.time.Duration;

/**
 * The resource limits for clients of the gRPC port.
 *
 * @param connections connections of the port
 * @param calls calls of all connections at once, for each {@link CallKind}
 * @param callsOfConnection short calls of a connection at once: clients delay further ones
 * @param lastingCallsOfConnection watch streams of a connection, and also its waiting calls
 * @param watchersOfConnection watchers of all streams of a connection
 * @param resets calls that a connection may cancel within {@code resetWindow}. More are a flood, and close it
 * @param resetWindow the time in which canceled calls are counted
 * @param memory the memory limits for requests and responses
 * @param pingInterval a client that keeps sending pings more often is disconnected
 */
public record ClientLimits(
        int connections,
        int calls,
        int callsOfConnection,
        int lastingCallsOfConnection,
        int watchersOfConnection,
        int resets,
        Duration resetWindow,
        MemoryLimits memory,
        Duration pingInterval) {
    /** Creates limits with etcd's default for pings. */
    public ClientLimits(
            int connections,
            int calls,
            int callsOfConnection,
            int lastingCallsOfConnection,
            int watchersOfConnection,
            int resets,
            Duration resetWindow,
            MemoryLimits memory) {
        this(
                connections,
                calls,
                callsOfConnection,
                lastingCallsOfConnection,
                watchersOfConnection,
                resets,
                resetWindow,
                memory,
                Duration.ofSeconds(5));
    }

    public ClientLimits withPingInterval(Duration interval) {
        return new ClientLimits(
                connections,
                calls,
                callsOfConnection,
                lastingCallsOfConnection,
                watchersOfConnection,
                resets,
                resetWindow,
                memory,
                interval);
    }

    /** The limits of a node. Those that Quarkus applies to the HTTP port are in {@code application.properties} too. */
    public static ClientLimits ofNode() {
        return new ClientLimits(
                10_000,
                MemoryPlan.ofProcess().calls(),
                1024,
                PortBudgets.LASTING_CALLS_OF_CONNECTION,
                50_000,
                100_000,
                Duration.ofSeconds(5),
                MemoryLimits.ofPort());
    }
}
