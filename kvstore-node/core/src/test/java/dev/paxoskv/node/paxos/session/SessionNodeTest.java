package dev.paxoskv.node.paxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SessionNodeTest {
    private static final MemberId SELF = new MemberId(1);

    @Test
    void followerIgnoresForwardWithoutCommands() {
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        Genesis genesis = new Genesis(new ClusterId(5), 64, new Configuration(1, members));
        SessionNode<String> follower = new SessionNode<>(
                Tuning.defaults(), genesis, SELF, Recovered.nothing(), 0, () -> 100, 0, incarnation -> new byte[0]);
        Envelope empty = new Envelope(
                genesis.cluster(), new MemberId(2), SELF, Envelope.PROTOCOL_VERSION, new Message.Forward(List.of()));
        assertThat(follower.step(new SessionInput.Received<>(empty))).isEmpty();
    }
}
