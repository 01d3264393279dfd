package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Configurations;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which members a node communicates with. */
class AddressBookTest {
    private static final int ALPHA = 8;
    private static final MemberId REMOVED = new MemberId(3);

    /** The removed member may be the only one with data that this node needs. */
    @Test
    void restartedNodeStillListensToMemberOfUnsettledRemoval() {
        Genesis genesis =
                new Genesis(new ClusterId(5), ALPHA, new Configuration(1, List.of(member(1), member(2), member(3))));
        Configuration without = new Configuration(2, List.of(member(1), member(2)), List.of(REMOVED), 1);
        Configurations recovered = Configurations.of(genesis, new TreeMap<>(Map.of(10L, without)));

        AddressBook book = AddressBook.atStart(recovered, 10 + ALPHA);
        assertThat(book.epoch()).isEqualTo(2);
        assertThat(book.removed()).isEmpty();
        assertThat(book.peer(REMOVED)).isPresent();
    }

    private static Member member(long id) {
        return new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id);
    }
}
