package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.server.replica.NodeStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Creates the headers of responses: the ids of the node and cluster, and the revision. etcd's "raft term" is the ballot's
 * round.
 *
 * <p>Thread-safe. The ids are updated every few milliseconds, so a round may be slightly old. The revision always belongs to
 * the response.
 */
final class Headers {

    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Supplier<NodeStatus> node;
    private volatile Names names;

    Headers(Supplier<NodeStatus> node) {
        this.node = node;
        names = Names.of(node.get());
    }

    ResponseHeader at(long revision) {
        Names current = names;
        if (current.round == 0 || System.nanoTime() - current.lookedUp > MAX_AGE_NANOS) {
            current = Names.of(node.get());
            names = current;
        }
        return current.header(revision);
    }

    static ResponseHeader of(NodeStatus status, long revision) {
        return Names.of(status).header(revision);
    }

    /** A new learner follows a leader before it has promised any ballot. */
    static long term(NodeStatus status) {
        return Math.max(status.promised().round(), status.leader().round());
    }

    /** Returns the header of a response inside a transaction's response. */
    static ResponseHeader inner(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private record Names(long cluster, long member, long round, long lookedUp) {

        static Names of(NodeStatus status) {
            return new Names(
                    status.genesis().map(genesis -> genesis.cluster().value()).orElse(0L),
                    status.member().value(),
                    term(status),
                    System.nanoTime());
        }

        ResponseHeader header(long revision) {
            return ResponseHeader.newBuilder()
                    .setClusterId(cluster)
                    .setMemberId(member)
                    .setRevision(revision)
                    .setRaftTerm(round)
                    .build();
        }
    }
}
