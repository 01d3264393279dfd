package dev.paxoskv.node.server.replica.peers;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers renewals of leases. So a member can answer its clients before the renewals are in the log. If it fails,
 * another member makes sure that the log gets them. {@code PeerTransport} asks enough voters for a quorum.
 */
@FunctionalInterface
public interface RenewalBackup {

    /** There is no other member. */
    RenewalBackup NONE = (_, _) -> CompletableFuture.completedFuture(false);

    /**
     * Remembers renewals until they are in the log. Does not block.
     *
     * @param leases the ids of the renewed leases
     * @param renewals the number of renewals in the log after these had arrived. A lease with a later renewal needs no further one
     * @return whether they are remembered
     */
    CompletableFuture<Boolean> remember(List<Long> leases, long renewals);
}
