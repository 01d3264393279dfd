package dev.paxoskv.node.api.etcd.limits;

import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.memory.MemoryPlan;

/**
 * The resource limits for clients of the gRPC port.
 *
 * @param connections connections of the port
 * @param calls calls of all connections at once. A connection can have as many as are left
 * @param callsOfConnection calls of a connection at once: clients delay further ones
 * @param lastingCallsOfConnection calls among them that can last: streams, and those that wait for a lock or an election. It is
 *     lower, so that a client can always end what it waits for
 * @param watchersOfConnection watchers of all streams of a connection
 * @param memory the memory limits for requests and responses
 */
public record ClientLimits(
        int connections,
        int calls,
        int callsOfConnection,
        int lastingCallsOfConnection,
        int watchersOfConnection,
        MemoryLimits memory) {
    /** The limits of a node. */
    public static ClientLimits ofNode() {
        return new ClientLimits(10_000, MemoryPlan.ofProcess().calls(), 1024, 768, 50_000, MemoryLimits.ofPort());
    }
}
