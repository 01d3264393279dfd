package dev.paxoskv.node.paxos.formation;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the formation state that a node reports to its peers.
 *
 * @param member its member id
 * @param name its name
 * @param label its label
 * @param list its configured list
 * @param membership its cluster, if it has one
 * @param pledgedTo the coordinator that it waits for; none if it is the coordinator or has stored a genesis
 * @param serves whether it is ready for clients
 * @param replaced the cluster that its own replaces, if it knows one
 * @param version the newest protocol version that it supports
 */
public record Introduction(
        MemberId member,
        String name,
        int label,
        PeerList list,
        @Nullable Membership membership,
        MemberId pledgedTo,
        boolean serves,
        @Nullable ClusterId replaced,
        int version) {
    /** Creates an introduction with what the formation knows. */
    public Introduction(
            MemberId member,
            String name,
            int label,
            PeerList list,
            @Nullable Membership membership,
            MemberId pledgedTo) {
        this(
                member,
                name,
                label,
                list,
                membership,
                pledgedTo,
                false,
                null,
                FeatureLevel.newest().number());
    }

    /** Returns this introduction with what only a running member knows. */
    public Introduction running(boolean isReady, @Nullable ClusterId lost) {
        return new Introduction(member, name, label, list, membership, pledgedTo, isReady, lost, version);
    }

    /** Returns this introduction for a node with another protocol version than that of this build. */
    public Introduction withVersion(int supported) {
        return new Introduction(member, name, label, list, membership, pledgedTo, serves, replaced, supported);
    }

    /**
     * A cluster as one of its members knows it.
     *
     * @param genesis its genesis
     * @param latest the newest configuration that the member knows to be chosen
     */
    public record Membership(Genesis genesis, Configuration latest) {

        /** Returns a newly formed cluster. */
        public static Membership of(Genesis genesis) {
            return new Membership(genesis, genesis.configuration());
        }

        /** The members that a recovery has reserved, and that no directory has claimed yet. */
        public List<Member> invited() {
            return latest.members().stream()
                    .filter(member -> !member.isStarted()
                            && genesis.configuration().member(member.id()).isPresent())
                    .toList();
        }

        /** Returns the cluster with this configuration, if it is newer. */
        Membership with(Configuration configuration) {
            return configuration.epoch() > latest.epoch() ? new Membership(genesis, configuration) : this;
        }
    }

    /**
     * Returns the introduction of the same node without its list position, so that the receiver does not treat it as a
     * coordinator.
     */
    public Introduction asStranger() {
        return new Introduction(member, name, 0, list, membership, pledgedTo).withVersion(version);
    }

    /** The node's peer address: that of its own line of the list. */
    public Optional<ListedPeer> line() {
        return list.line(label);
    }

    /** Returns the claim of this node, which has answered at the address of a reserved member; empty if it has a cluster. */
    public Optional<Change> claim(Member reserved) {
        String host = ListedPeer.host(reserved.peerAddress());
        return line().filter(_ -> membership == null)
                .map(own -> new Member(
                        reserved.id(),
                        name,
                        Member.Role.LEARNER,
                        reserved.peerAddress(),
                        ListedPeer.withHost(own.http(), host),
                        ListedPeer.withHost(own.grpc(), host)))
                .map(described -> new Change.Claim(described, member));
    }
}
