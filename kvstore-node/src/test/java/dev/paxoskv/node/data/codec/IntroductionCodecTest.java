package dev.paxoskv.node.data.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.ListedNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntroductionCodecTest {
    private static final PeerList LIST =
            new PeerList(List.of(new ListedPeer(1, ":3001", ":4001", ":5001"), new ListedPeer(7, "b:1", "b:2", "b:3")));
    private static final Genesis GENESIS = new Genesis(
            new ClusterId(-3),
            64,
            new Configuration(1, List.of(new Member(new MemberId(-1), "n1", Member.Role.VOTER, "a:1", "a:2", "a:3"))));

    @Test
    void decodesEncodedRequest() {
        Introduction asker = new Introduction(new MemberId(-1), "seven", 7, LIST, null, MemberId.NONE);
        assertThat(IntroductionCodec.decode(IntroductionCodec.encodeRequest(asker)))
                .isEqualTo(asker);
    }

    @Test
    void decodesEncodedReply() {
        Introduction pledged = new Introduction(new MemberId(5), "n1", 1, LIST, null, new MemberId(-9));
        assertThat(IntroductionCodec.decode(IntroductionCodec.encodeReply(pledged)))
                .isEqualTo(pledged);
        Introduction formed = new Introduction(new MemberId(-1), "n1", 1, LIST, Membership.of(GENESIS), MemberId.NONE);
        assertThat(IntroductionCodec.decode(IntroductionCodec.encodeReply(formed)))
                .isEqualTo(formed);
    }

    @Test
    void replyContainsLatestConfiguration() {
        Configuration latest = new Configuration(
                9,
                List.of(
                        new Member(new MemberId(4), "n4", Member.Role.VOTER, "d:1", "d:2", "d:3"),
                        new Member(new MemberId(5), "n5", Member.Role.LEARNER, "e:1", "e:2", "e:3")),
                List.of(new MemberId(-1)),
                2);
        Introduction member =
                new Introduction(new MemberId(4), "n4", 1, LIST, new Membership(GENESIS, latest), MemberId.NONE);
        assertThat(IntroductionCodec.decode(IntroductionCodec.encodeReply(member)))
                .isEqualTo(member);
    }

    @Test
    void rejectsInvalidIntroduction() {
        rejects(valid().setMemberId(0), "member id");
        rejects(valid().clearVersionMax(), "upgrade it");
        rejects(valid().setVersionMax(Envelope.OLDEST_VERSION - 1), "upgrade it");
        rejects(valid().clearName(), "name");
        rejects(valid().clearList(), "a list has 0 nodes");
        rejects(valid().addList(valid().getList(0)), "same label");
        rejects(valid().setGenesis(ByteString.copyFrom(new byte[] {1, 2, 3})), "genesis");
        rejects(valid().setGenesis(ByteString.copyFrom(new byte[] {9})), "format 9");
        rejects(formed().setConfiguration(ByteString.copyFrom(new byte[] {2, 2})), "configuration");
        rejects(formed().setConfiguration(Bytes.wrap(Entry.NoOp.NO_OP.encoded())), "configuration");
        rejects(valid().setName("n\n"), "name");
        rejects(valid().setName("n".repeat(300)), "name");
        rejects(address(""), "host:port");
        rejects(address("a"), "host:port");
        rejects(address("a\n:3000"), "host:port");
        rejects(address("a".repeat(300) + ":1"), "host:port");
        IdentifyReply.Builder many = valid();
        for (int label = 100; label < 200; label++) {
            many.addList(valid().getList(0).toBuilder().setLabel(label));
        }
        rejects(many, "a list has 102 nodes");
    }

    private static IdentifyReply.Builder valid() {
        return IntroductionCodec.encodeReply(new Introduction(new MemberId(5), "n1", 1, LIST, null, MemberId.NONE))
                .toBuilder();
    }

    private static IdentifyReply.Builder formed() {
        return valid().setGenesis(Bytes.wrap(GENESIS.encoded()));
    }

    private static IdentifyReply.Builder address(String address) {
        ListedNode line = valid().getList(0).toBuilder().setPeerAddress(address).build();
        return valid().setList(0, line);
    }

    private static void rejects(IdentifyReply.Builder reply, String part) {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> IntroductionCodec.decode(reply.build()))
                .withMessageContaining(part);
    }
}
