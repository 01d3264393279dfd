package dev.paxoskv.node.data.codec;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.IdentifyRequest;
import dev.paxoskv.peer.v1.ListedNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts introductions to and from protobuf. Stateless and thread-safe. */
public final class IntroductionCodec {

    /** Longest address, in characters: a domain name has at most 253. */
    private static final int MAX_ADDRESS = 300;

    private IntroductionCodec() {}

    /** A question. The sender has no genesis, and its pledge does not matter to the receiver. */
    public static IdentifyRequest encodeRequest(Introduction asker) {
        return IdentifyRequest.newBuilder()
                .setMemberId(asker.member().value())
                .setName(asker.name())
                .setLabel(asker.label())
                .addAllList(lines(asker.list()))
                .setVersionMax(asker.version())
                .build();
    }

    /** A response. */
    public static IdentifyReply encodeReply(Introduction introduction) {
        IdentifyReply.Builder out = IdentifyReply.newBuilder()
                .setMemberId(introduction.member().value())
                .setName(introduction.name())
                .setLabel(introduction.label())
                .addAllList(lines(introduction.list()))
                .setPledgedTo(introduction.pledgedTo().value())
                .setVersionMax(introduction.version())
                .setServes(introduction.serves())
                .setReplacedCluster(StandingCodec.encode(introduction.replaced()));
        Membership membership = introduction.membership();
        if (membership != null) {
            out.setGenesis(Bytes.wrap(membership.genesis().encoded()));
            out.setConfiguration(Bytes.wrap(new Entry.Reconfiguration(membership.latest()).encoded()));
        }
        return out.build();
    }

    /**
     * Parses a question.
     *
     * @throws MalformedException if it is malformed
     */
    public static Introduction decode(IdentifyRequest in) {
        return introduction(in.getMemberId(), in.getName(), in.getLabel(), in.getListList(), null, 0)
                .withVersion(version(in.getVersionMax()));
    }

    /**
     * Parses a response.
     *
     * @throws MalformedException if it is malformed
     */
    public static Introduction decode(IdentifyReply in) {
        return introduction(
                        in.getMemberId(),
                        in.getName(),
                        in.getLabel(),
                        in.getListList(),
                        membership(in),
                        in.getPledgedTo())
                .withVersion(version(in.getVersionMax()))
                .running(in.getServes(), StandingCodec.cluster(in.getReplacedCluster()));
    }

    private static Introduction introduction(
            long member,
            String name,
            int label,
            List<ListedNode> list,
            @Nullable Membership membership,
            long pledgedTo) {
        if (member == 0) {
            throw new MalformedException("an introduction lacks a member id");
        }
        return new Introduction(
                new MemberId(member), name(name), label, list(list), membership, new MemberId(pledgedTo));
    }

    private static @Nullable Membership membership(IdentifyReply in) {
        if (in.getGenesis().isEmpty()) {
            return null;
        }
        Genesis genesis = genesis(Bytes.unwrap(in.getGenesis()));
        return in.getConfiguration().isEmpty()
                ? Membership.of(genesis)
                : new Membership(genesis, configuration(Bytes.unwrap(in.getConfiguration())));
    }

    private static Configuration configuration(byte[] encoded) {
        try {
            if (Entry.decode(encoded) instanceof Entry.Reconfiguration reconfiguration) {
                return reconfiguration.configuration();
            }
        } catch (IllegalArgumentException damaged) {
            throw new MalformedException("cannot parse a configuration: " + damaged.getMessage(), damaged);
        }
        throw new MalformedException("an entry is not a configuration");
    }

    private static Genesis genesis(byte[] encoded) {
        try {
            return Genesis.decode(encoded);
        } catch (IllegalArgumentException damaged) {
            throw new MalformedException("cannot parse a genesis: " + damaged.getMessage(), damaged);
        }
    }

    private static List<ListedNode> lines(PeerList list) {
        List<ListedNode> out = new ArrayList<>();
        for (ListedPeer peer : list.peers()) {
            out.add(ListedNode.newBuilder()
                    .setLabel(peer.label())
                    .setPeerAddress(peer.peer())
                    .setHttpAddress(orUnknown(peer.http()))
                    .setGrpcAddress(orUnknown(peer.grpc()))
                    .build());
        }
        return out;
    }

    /** A node need not know the client addresses of other nodes, but every version demands the form host:port. */
    private static String orUnknown(String address) {
        return address.isEmpty() ? ":0" : address;
    }

    private static PeerList list(List<ListedNode> in) {
        if (in.isEmpty() || in.size() > Configuration.MAX_MEMBERS) {
            throw new MalformedException(
                    "a list has " + in.size() + " nodes, but must have 1 to " + Configuration.MAX_MEMBERS);
        }
        List<ListedPeer> peers = new ArrayList<>();
        for (ListedNode node : in) {
            peers.add(new ListedPeer(
                    node.getLabel(),
                    address(node.getPeerAddress()),
                    address(node.getHttpAddress()),
                    address(node.getGrpcAddress())));
        }
        try {
            return new PeerList(peers);
        } catch (IllegalArgumentException contradictory) {
            throw new MalformedException(String.valueOf(contradictory.getMessage()), contradictory);
        }
    }

    private static int version(int sent) {
        if (sent < Envelope.OLDEST_VERSION) {
            throw new MalformedException("the node does not support protocol version " + Envelope.OLDEST_VERSION
                    + ", so it cannot form a cluster with this one; upgrade it");
        }
        return sent;
    }

    private static String name(String name) {
        if (!Member.isName(name)) {
            throw new MalformedException("invalid member name");
        }
        return name;
    }

    private static String address(String address) {
        if (address.length() > MAX_ADDRESS
                || address.indexOf(':') < 0
                || address.chars().anyMatch(Character::isISOControl)) {
            throw new MalformedException("an address that is not host:port");
        }
        return address;
    }
}
