package dev.paxoskv.node.paxos;

import static dev.paxoskv.node.paxos.DrivenNode.OWN;
import static dev.paxoskv.node.paxos.DrivenNode.SECOND;
import static dev.paxoskv.node.paxos.DrivenNode.SELF;
import static dev.paxoskv.node.paxos.DrivenNode.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Entry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader fetches two slots that were chosen under a higher ballot. It proposes the second between the two pages. */
class ReplacedLeaderTest {
    private static final List<Command> PROPOSED = List.of(new Command(1, 1, 1, new byte[] {1}));

    private final DrivenNode node = new DrivenNode(Recovered.nothing());

    @Test
    void stepsDownWithoutAnnouncingAnotherEntry() {
        List<Effect> effects = learnInReverseOrder(List.of(new Command(2, 1, 1, new byte[] {2})));

        assertThat(effects).noneMatch(Effect.Send.class::isInstance);
        assertThat(node.status().role()).isEqualTo(Effect.Role.FOLLOWER);
        assertThat(node.status().chosenUpTo()).isEqualTo(2);
    }

    @Test
    void announcesItsOwnEntry() {
        List<Effect> effects = learnInReverseOrder(PROPOSED);

        assertThat(effects)
                .anyMatch(effect -> effect instanceof Effect.Send(var sent)
                        && sent.message().equals(new Message.Commit(OWN, 2)));
        assertThat(node.status().role()).isEqualTo(Effect.Role.LEADER);
    }

    private List<Effect> learnInReverseOrder(List<Command> chosen) {
        node.lead();
        node.sync();
        node.receive(SECOND, new Message.HeartbeatAck(OWN, 0, 2, 2, 0));
        node.step(new Input.Tick());
        node.step(new Input.Tick());

        node.receive(SECOND, page(2, Entry.Batch.of(chosen)));
        node.step(new Input.Propose(PROPOSED, SELF));
        assertThat(node.status().slotsInFlight()).isEqualTo(2);
        return node.receive(SECOND, page(1, Entry.NoOp.NO_OP));
    }

    private static Message page(long slot, Entry entry) {
        return new Message.ChosenPage(slot, List.of(new AcceptedEntry(slot, new Ballot(3, THIRD), entry)), 2, 0, 2);
    }
}
