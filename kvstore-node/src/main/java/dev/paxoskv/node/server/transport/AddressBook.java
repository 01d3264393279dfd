package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The peers of a node according to the configurations that it knows to be chosen. Immutable.
 *
 * @param epoch the epoch of the newest of these configurations
 * @param peers the members, by id
 * @param removed removed members, which are always rejected
 * @param configurations these configurations; none if only addresses are known
 */
public record AddressBook(
        long epoch, Map<MemberId, Peer> peers, Set<MemberId> removed, List<Configuration> configurations) {

    /** An empty book. */
    public static final AddressBook EMPTY = new AddressBook(0, Map.of(), Set.of(), List.of());

    /** Copies its arguments. */
    public AddressBook {
        peers = Map.copyOf(peers);
        removed = Set.copyOf(removed);
        configurations = List.copyOf(configurations);
    }

    /** Returns a book with these peers and no removed members. */
    public static AddressBook of(Collection<Peer> peers) {
        Map<MemberId, Peer> byId = new LinkedHashMap<>();
        for (Peer peer : peers) {
            byId.put(peer.member(), peer);
        }
        return new AddressBook(0, byId, Set.of(), List.of());
    }

    /**
     * Returns the members of two configurations. Until the newer one is settled, a member that it removes may be the only
     * one with data that others need.
     *
     * @param lastSettled the last settled configuration
     * @param latest the newest configuration, the same or a later one; its addresses take precedence
     */
    public static AddressBook of(Configuration lastSettled, Configuration latest) {
        Map<MemberId, Peer> byId = new LinkedHashMap<>();
        List<Configuration> both = List.of(lastSettled, latest);
        for (Configuration configuration : both) {
            for (Member member : configuration.members()) {
                byId.put(member.id(), new Peer(member.id(), member.name(), member.peerAddress()));
            }
        }
        Set<MemberId> removed = new HashSet<>(latest.removed());
        removed.removeAll(byId.keySet());
        return new AddressBook(latest.epoch(), byId, removed, both);
    }

    /**
     * Returns the members for a node that starts. It does not know whether its newest configuration is settled, so it still
     * listens to the members that this configuration removed.
     *
     * @param recovered the configurations in its log
     * @param chosenUpTo its chosen prefix
     */
    public static AddressBook atStart(Configurations recovered, long chosenUpTo) {
        return of(recovered.settled(chosenUpTo + 1, 0), recovered.latest());
    }

    Optional<Peer> peer(MemberId member) {
        return Optional.ofNullable(peers.get(member));
    }
}
