package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The dependencies of a replica.
 *
 * @param network its connections to other members
 * @param random returns random 64-bit numbers
 * @param space knows whether there is space for more data
 * @param onFailure receives the reason, once, if the replica cannot continue
 * @param listener receives events
 */
public record ReplicaDependencies(
        PeerNetwork network,
        LongSupplier random,
        SpaceQuota space,
        Consumer<String> onFailure,
        ReplicaListener listener) {}
