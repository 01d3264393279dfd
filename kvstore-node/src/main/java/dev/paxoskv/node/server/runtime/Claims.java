package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.model.ChangeOutcome;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.ClusterAdmin;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Submits the claims of new nodes to the leader (protocol, "Reserved members"). A node gets a reserved member if it asks
 * this cluster, and itself answers at the reserved address. Nothing is retried here, because the node keeps asking.
 * Thread-safe.
 */
final class Claims {
    private static final Logger LOG = Logger.getLogger(Claims.class);

    private final ClusterAdmin cluster;
    private final Function<String, CompletableFuture<Introduction>> identify;
    private final Set<Attempt> running = ConcurrentHashMap.newKeySet();

    private record Attempt(MemberId reserved, MemberId directory) {}

    /** Uses a function that asks the node at a peer address for its identity, with a timeout. */
    Claims(ClusterAdmin cluster, Function<String, CompletableFuture<Introduction>> identify) {
        this.cluster = cluster;
        this.identify = identify;
    }

    /** A node has asked for this node's identity. Does not block. */
    void askedBy(Introduction asker) {
        if (asker.line().isEmpty()) {
            return; // it has a cluster
        }
        for (Member member :
                cluster.view().configuration().map(Configuration::members).orElse(List.of())) {
            Attempt attempt = new Attempt(member.id(), asker.member());
            if (!member.isStarted() && running.size() < Configuration.MAX_MEMBERS && running.add(attempt)) {
                var _ = claim(member, asker.member()).whenComplete((outcome, failure) -> {
                    running.remove(attempt);
                    LOG.debugf("%s: %s", attempt, failure == null ? outcome : failure);
                });
            }
        }
    }

    private CompletableFuture<ChangeOutcome> claim(Member reserved, MemberId directory) {
        return identify.apply(reserved.peerAddress())
                .thenApply(answer -> answer.claim(reserved)
                        .filter(_ -> answer.member().equals(directory))
                        .orElseThrow(
                                () -> new IllegalStateException("another node answers at " + reserved.peerAddress())))
                .thenCompose(claim -> cluster.change(cluster.view().epoch(), claim));
    }
}
