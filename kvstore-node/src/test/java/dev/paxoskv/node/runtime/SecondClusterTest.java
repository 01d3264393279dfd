package dev.paxoskv.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SecondClusterTest {
    private static final Member FOUNDER = member(9, "n1", "h1:1");
    private static final Member CALLER = member(2, "n2", "h2:1");
    private static final Configuration ALONE = new Configuration(1, List.of(FOUNDER));
    private static final Introduction OLD = listing(member(1, "n1", "h1:1"));

    @Test
    void asksOneCallerAtATimeUntilOneListsThisNode() {
        List<CompletableFuture<Introduction>> asked = new ArrayList<>();
        SecondCluster second = new SecondCluster(() -> node(7, ALONE, ALONE), _ -> {
            asked.add(new CompletableFuture<>());
            return asked.getLast();
        });
        second.calledBy("h2:1");
        second.calledBy("h3:1");
        asked.getLast().completeExceptionally(new IllegalStateException("no response"));
        assertThat(second.exclusion()).isEmpty();

        second.calledBy("h2:1");
        asked.getLast().complete(OLD);
        second.calledBy("h2:1");
        assertThat(asked).hasSize(2);
        assertThat(second.exclusion().orElseThrow().text()).contains("h2:1", "member " + new MemberId(1));
    }

    @Test
    void aCallThatIsMeantForAnotherNodeChangesNothing() {
        assertServes(ALONE, ALONE, listing(member(1, "other", "h1:1")));
        assertServes(ALONE, ALONE, listing(member(1, "n1", "other:1")));
        assertServes(ALONE, ALONE, node(7, ALONE, ALONE));
    }

    @Test
    void anIntendedClusterOutlivesItsPredecessor() {
        Configuration restored = new Configuration(2, List.of(FOUNDER));
        Configuration imported = new Configuration(1, List.of(FOUNDER), List.of(), Envelope.AUTOMATIC_LEVEL);
        assertServes(restored, restored, OLD);
        assertServes(imported, imported, OLD);
        assertServes(ALONE, new Configuration(3, List.of(FOUNDER, member(10, "n3", "h3:1"))), OLD);
        assertServes(ALONE, new Configuration(4, List.of(FOUNDER), List.of(new MemberId(10)), 2), OLD);
    }

    private static void assertServes(Configuration first, Configuration latest, Introduction caller) {
        SecondCluster second =
                new SecondCluster(() -> node(7, first, latest), _ -> CompletableFuture.completedFuture(caller));
        second.calledBy("h2:1");
        assertThat(second.exclusion()).isEmpty();
    }

    private static Introduction listing(Member member) {
        Configuration both = new Configuration(1, List.of(member, CALLER));
        return node(8, both, both);
    }

    private static Introduction node(long cluster, Configuration first, Configuration latest) {
        Member self = first.members().getLast();
        PeerList list = new PeerList(List.of(new ListedPeer(1, self.peerAddress(), ":2", ":3")));
        Membership membership = new Membership(new Genesis(new ClusterId(cluster), 8, first), latest);
        return new Introduction(self.id(), self.name(), 1, list, membership, MemberId.NONE);
    }

    private static Member member(long id, String name, String address) {
        return new Member(new MemberId(id), name, Member.Role.VOTER, address, "h:2", "h:3");
    }
}
