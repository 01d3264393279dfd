package dev.paxoskv.node.paxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteOutcome;
import dev.paxoskv.node.paxos.session.SessionEffect.WriteSettled;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SessionNodeTest {
    private static final MemberId SELF = new MemberId(1);

    private final List<Member> members = LongStream.rangeClosed(1, 3)
            .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
            .toList();
    private final Genesis genesis = new Genesis(new ClusterId(5), 64, new Configuration(1, members));
    private final SessionNode<String> follower = new SessionNode<>(
            Tuning.defaults(), genesis, SELF, Recovered.nothing(), 0, () -> 100, 0, incarnation -> new byte[0]);

    @Test
    void followerIgnoresForwardWithoutCommands() {
        Envelope empty = new Envelope(
                genesis.cluster(), new MemberId(2), SELF, Envelope.PROTOCOL_VERSION, new Message.Forward(List.of()));
        assertThat(follower.step(new SessionInput.Received<>(empty))).isEmpty();
    }

    @Test
    void onlyAWriteFromBeforeTheLossOfTheLeaderHasAnUnknownOutcome() {
        MemberId leader = new MemberId(2);
        follower.step(new SessionInput.Received<>(new Envelope(
                genesis.cluster(),
                leader,
                SELF,
                Envelope.PROTOCOL_VERSION,
                new Message.Prepare(new Ballot(1, leader), 1))));
        follower.step(new SessionInput.Applied<>(
                0,
                List.of(new SessionInput.CommandResult<>(
                        follower.session(), 0, new SessionInput.ApplyOutcome.Applied<>("")))));

        assertThat(writeUntilItsDeadline(1)).contains(new WriteSettled<>(1, new WriteOutcome.Unknown<>()));
        assertThat(writeUntilItsDeadline(2))
                .contains(new WriteSettled<>(2, new WriteOutcome.NotDone<>(SessionEffect.Failure.NO_LEADER)));
    }

    @Test
    void writeBeforeTheSessionOpensFailsAsCatchingUpOnlyWhileThereIsALeader() {
        Ballot ballot = new Ballot(1, new MemberId(2));
        receiveFromLeader(new Message.Prepare(ballot, 1));
        List<SessionEffect<String>> effects = new ArrayList<>(
                follower.step(new SessionInput.Writes<>(List.of(new SessionInput.Write(1, new byte[1], 50)))));
        for (int i = 0; i < 50; i++) {
            receiveFromLeader(new Message.Heartbeat(ballot, i + 1, 1_000, 1));
            for (SessionEffect<String> effect : follower.step(new SessionInput.Tick<>())) {
                effects.add(effect);
                if (effect instanceof SessionEffect.Protocol<String>(Effect.Send(Envelope sent))
                        && sent.message() instanceof Message.ElectionRequest(long round)) {
                    receiveFromLeader(new Message.ElectionReply(round, ballot, ballot, true, 1_000));
                }
            }
        }

        assertThat(effects)
                .contains(new WriteSettled<>(1, new WriteOutcome.NotDone<>(SessionEffect.Failure.CATCHING_UP)));
        assertThat(writeUntilItsDeadline(2))
                .contains(new WriteSettled<>(2, new WriteOutcome.NotDone<>(SessionEffect.Failure.NO_LEADER)));
    }

    @Test
    void unsentWriteOfRemovedMemberFailsWithThatReason() {
        receiveFromLeader(new Message.Removed(2));

        assertThat(writeUntilItsDeadline(1))
                .contains(new WriteSettled<>(1, new WriteOutcome.NotDone<>(SessionEffect.Failure.REMOVED)));
    }

    private void receiveFromLeader(Message message) {
        follower.step(new SessionInput.Received<>(
                new Envelope(genesis.cluster(), new MemberId(2), SELF, Envelope.PROTOCOL_VERSION, message)));
    }

    private List<SessionEffect<String>> writeUntilItsDeadline(long request) {
        int ticks = 250;
        List<SessionEffect<String>> effects = new ArrayList<>(
                follower.step(new SessionInput.Writes<>(List.of(new SessionInput.Write(request, new byte[1], ticks)))));
        for (int i = 0; i < ticks; i++) {
            effects.addAll(follower.step(new SessionInput.Tick<>()));
        }
        return effects;
    }
}
