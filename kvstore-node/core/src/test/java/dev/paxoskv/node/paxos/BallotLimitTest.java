package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.message.Message.Nack;
import dev.paxoskv.node.paxos.message.Message.Prepare;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BallotLimitTest {
    private static final ClusterId CLUSTER = new ClusterId(5);
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);

    private final PaxosNode node = new PaxosNode(Tuning.defaults(), genesis(), SELF, Recovered.nothing());

    private static Genesis genesis() {
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        return new Genesis(CLUSTER, 256, new Configuration(1, members));
    }

    @Test
    void doesNotPromiseHighestPossibleRound() {
        Ballot highest = new Ballot(Long.MAX_VALUE, OTHER);
        assertThat(receive(new Prepare(highest, 1))).noneMatch(Effect.Persist.class::isInstance);
        receive(new Nack(new Ballot(1, SELF), highest));
        assertThat(receive(new Prepare(new Ballot(7, OTHER), 1))).anyMatch(Effect.Persist.class::isInstance);
    }

    @Test
    void smallStepsEndBeforeTheRoundsRunOut() {
        long largest = 1L << 62;

        assertThat(BallotLimit.isExceededBy(new Prepare(new Ballot(largest, OTHER), 1), largest - 1))
                .isFalse();
        assertThat(BallotLimit.isExceededBy(new Prepare(new Ballot(largest + 1, OTHER), 1), largest))
                .isTrue();
    }

    private List<Effect> receive(Message message) {
        return node.step(new Input.Received(new Envelope(CLUSTER, OTHER, SELF, Envelope.PROTOCOL_VERSION, message)));
    }
}
