package dev.paxoskv.node.server.api.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reason that the probes give for a member that is not ready. */
class ProbeReasonTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            false, true,  OK,      no leader
            false, false, OK,      no leader
            true,  false, OK,      the node is catching up
            true,  true,  STALLED, the volume is too full
            """)
    void blamesTheLeaderOnlyIfThereIsNone(boolean led, boolean sessionOpen, SpaceStatus.State space, String reason) {
        Member leader = new Member(new MemberId(1), "n1", Member.Role.VOTER, "localhost:1", "", "");
        Ballot ballot = led ? new Ballot(1, leader.id()) : Ballot.ZERO;
        NodeStatus status = new NodeStatus(
                NodeStatus.State.SERVING,
                "",
                new MemberId(2),
                "n2",
                Optional.empty(),
                Effect.Role.FOLLOWER,
                ballot,
                ballot,
                1,
                1,
                1,
                List.of(leader),
                sessionOpen,
                0,
                0,
                0,
                new SpaceStatus(space, 0, 100, 100, 0, List.of()));

        assertThat(status.isReady()).isFalse();
        assertThat(EtcdProbe.reason(status)).startsWith(reason);
    }
}
