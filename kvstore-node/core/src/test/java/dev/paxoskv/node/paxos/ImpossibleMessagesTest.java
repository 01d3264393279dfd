package dev.paxoskv.node.paxos;

import static dev.paxoskv.node.paxos.DrivenNode.OWN;
import static dev.paxoskv.node.paxos.DrivenNode.SECOND;
import static dev.paxoskv.node.paxos.DrivenNode.SELF;
import static dev.paxoskv.node.paxos.DrivenNode.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node ignores messages that no correct member sends, and that would break its invariants. */
class ImpossibleMessagesTest {
    private final DrivenNode node = new DrivenNode(Recovered.nothing());

    @Test
    void noOtherMemberUsesItsBallots() {
        node.lead();

        assertThat(under(OWN))
                .allSatisfy(message -> assertThat(node.receive(SECOND, message)).isEmpty());
        assertThat(under(new Ballot(3, SECOND)))
                .allSatisfy(message -> assertThat(node.receive(SECOND, message)).isNotEmpty());
    }

    private static List<Message> under(Ballot ballot) {
        return List.of(
                new Message.Prepare(ballot, 1),
                new Message.Accept(ballot, 1, Entry.NoOp.NO_OP, 0),
                new Message.Commit(ballot, 1),
                new Message.Heartbeat(ballot, 1, 1, 0));
    }

    @Test
    void noPromiseCountsBeforeItsOwnIsDurable() {
        node.campaign();
        node.promiseOf(SECOND);
        node.promiseOf(THIRD);
        node.sync();
        assertThat(node.status().role()).isEqualTo(Effect.Role.CANDIDATE);

        node.promiseOf(SECOND);
        assertThat(node.status().role()).isEqualTo(Effect.Role.LEADER);
    }

    @Test
    void aRoundThatHasNotStartedConfirmsNoRead() {
        node.lead();
        node.sync();
        node.receive(SECOND, new Message.Accepted(OWN, 1));
        node.receive(SECOND, new Message.HeartbeatAck(OWN, 1, 1, 1, 0));

        assertThat(node.step(new Input.Read(7, SELF, Ballot.ZERO))).noneMatch(Effect.ReadReady.class::isInstance);
        assertThat(node.receive(SECOND, new Message.HeartbeatAck(OWN, 1, 1, 1, 0)))
                .contains(new Effect.ReadReady(7, 1));
    }
}
