package dev.paxoskv.node.cluster;

/**
 * One node under test: its process and its clients. {@link TestCluster.Builder} creates it.
 *
 * @param index its place in a {@link TestCluster}; 0 outside of one
 */
public record Member(int index, String name, NodePorts ports, NodeProcess process, HttpNode http, GrpcClient grpc)
        implements AutoCloseable {

    /** Waits until the node serves linearizable requests. */
    public void awaitReady() {
        process.await(name + " is ready", http::isReady);
    }

    public boolean isLeader() {
        return http.status().path("role").asText().equals("leader");
    }

    /** The last slot that it knows as chosen; -1 if it has not applied all slots up to there, or does not answer. */
    long settledSlot() {
        var status = http.status();
        long chosen = status.path("commit_index").asLong(-1);
        long applied = status.path("applied_index").asLong(-2);
        return chosen == applied ? chosen : -1;
    }

    public long revision() {
        return http.status().path("revision").asLong(-1);
    }

    @Override
    public void close() {
        process.close();
        grpc.close();
    }
}
