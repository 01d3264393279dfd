package dev.paxoskv.node.paxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ChangeOutcome.Rejected;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientChangesTest {
    @Test
    void aDemotionIsRejectedOnlyIfTheLeaderThatWasAskedIsTooOld() {
        MemberId member = new MemberId(2);
        Ballot asked = new Ballot(2, member);
        List<SessionEffect<String>> effects = new ArrayList<>();
        ClientChanges<String> changes = new ClientChanges<>(Tuning.defaults(), 1);
        changes.change(7, 1, new Change.Demote(member), 100, effects);
        changes.change(8, 1, new Change.Remove(member), 100, effects);
        assertThat(changes.dueAt(asked, 0)).hasSize(2);

        changes.onLeaderVersion(asked, Member.DEMOTION_LEVEL, effects);
        changes.onLeaderVersion(new Ballot(1, member), Member.DEMOTION_LEVEL - 1, effects);
        assertThat(effects).isEmpty();

        changes.onLeaderVersion(asked, Member.DEMOTION_LEVEL - 1, effects);
        assertThat(effects).isEqualTo(List.of(new SessionEffect.Changed<String>(7, Rejected.demotionUnsupported())));
    }
}
