package dev.paxoskv.node.runtime;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.transport.Exclusion;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this node has founded a cluster in place of a member that lost its disk. The cluster ids keep the members
 * apart, but clients would take the empty store for their own. Thread-safe.
 */
final class SecondCluster {
    private static final Logger LOG = Logger.getLogger(SecondCluster.class);

    private final Supplier<Introduction> self;
    private final Function<String, CompletableFuture<Introduction>> identify;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile @Nullable Exclusion exclusion;

    /** Uses a function that asks the node at a peer address for its identity, with a timeout. */
    SecondCluster(Supplier<Introduction> self, Function<String, CompletableFuture<Introduction>> identify) {
        this.self = self;
        this.identify = identify;
    }

    /** It lasts when the calls end, because the first step of the repair is to remove the lost member. */
    Optional<Exclusion> exclusion() {
        return Optional.ofNullable(exclusion);
    }

    /** A member of another cluster has called. That alone proves nothing, since IP addresses are reused. Does not block. */
    void calledBy(String peerAddress) {
        Membership own = self.get().membership();
        if (exclusion == null && own != null && isLoneFounder(own) && asking.compareAndSet(false, true)) {
            var _ = identify.apply(peerAddress)
                    .thenAccept(answer -> compare(own, answer.membership(), peerAddress))
                    .whenComplete((_, _) -> asking.set(false));
        }
    }

    /** A cluster that was restored, recovered or extended is intended, and a leftover of its predecessor must not stop it. */
    private static boolean isLoneFounder(Membership own) {
        Configuration first = own.genesis().configuration();
        return first.epoch() == 1
                && first.featureLevel() == Configuration.BASE_LEVEL
                && own.latest().members().size() == 1
                && own.latest().removed().isEmpty();
    }

    private void compare(Membership own, @Nullable Membership other, String peerAddress) {
        if (other == null || other.genesis().cluster().equals(own.genesis().cluster())) {
            return;
        }
        Member founder = own.latest().members().getFirst();
        Member lost = other.latest().named(founder.name()).orElse(null);
        if (lost != null && ListedPeer.same(lost.peerAddress(), founder.peerAddress())) {
            String text =
                    "this node has founded a second cluster on an empty data directory, and rejects requests: the node at "
                            + peerAddress + " lists " + lost.name() + " as member " + lost.id() + " of cluster "
                            + other.genesis().cluster()
                            + ". Stop this node, and start it with the directory of that member, or replace the member."
                            + " To keep the new cluster instead, stop the old members and restart this node";
            exclusion = new Exclusion(Exclusion.Cause.SECOND_CLUSTER, text);
            LOG.error(text);
        }
    }
}
