package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadersTest {

    @ParameterizedTest
    @CsvSource({"0,4,4", "5,4,5", "5,0,5"})
    void theTermIsTheHighestKnownRound(long promised, long leader, long term) {
        NodeStatus status = new NodeStatus(
                NodeStatus.State.SERVING,
                "",
                new MemberId(2),
                "n2",
                Optional.empty(),
                Effect.Role.FOLLOWER,
                ballot(leader),
                ballot(promised),
                1,
                1,
                1,
                List.of(),
                true,
                0,
                0,
                0,
                SpaceStatus.UNLIMITED);
        assertThat(new Headers(() -> status).at(1).getRaftTerm()).isEqualTo(term);
    }

    private static Ballot ballot(long round) {
        return round == 0 ? Ballot.ZERO : new Ballot(round, new MemberId(1));
    }
}
