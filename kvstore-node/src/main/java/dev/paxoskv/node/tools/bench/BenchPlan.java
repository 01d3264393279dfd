package dev.paxoskv.node.tools.bench;

import dev.paxoskv.node.platform.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one run.
 *
 * @param endpoints host and port of each server
 * @param tls how to verify the servers; null for plain text
 * @param measure the maximum measured time
 * @param operations ends the measurement after this many operations, successful or failed; checked every second
 * @param rate operations per second of all clients together; 0 for a closed loop
 * @param connections per endpoint, for gRPC; over HTTP each client has its own connection
 * @param ioThreads threads that read and write the connections
 * @param load write every key before the run
 * @param watchers watchers of the workload {@link Workload#WATCH}
 * @param watchersPerStream the most watchers that share a gRPC stream
 * @param leaseTtl seconds that a lease lives
 */
public record BenchPlan(
        TargetKind target,
        List<Endpoint> endpoints,
        @Nullable ClientTls tls,
        Workload workload,
        int clients,
        Duration warmUp,
        Duration measure,
        long operations,
        int valueSize,
        int keys,
        int rate,
        int connections,
        int ioThreads,
        Duration timeout,
        long seed,
        boolean load,
        int watchers,
        int watchersPerStream,
        int leaseTtl) {

    Endpoint endpointOf(int client) {
        return endpoints.get(client % endpoints.size());
    }

    /** The address of a server. */
    public record Endpoint(String host, int port) {}
}
