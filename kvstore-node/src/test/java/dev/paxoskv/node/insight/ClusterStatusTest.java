package dev.paxoskv.node.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.insight.ClusterStatus.Reported;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.replica.space.SpaceStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The alarms that follow from the reports of three voters, collected by the first. */
class ClusterStatusTest {
    private static final SpaceStatus FULL = new SpaceStatus(SpaceStatus.State.NO_SPACE, 0, 100, 100, 0, List.of());

    private static Member member(int id) {
        return new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "peer:" + id, "", "");
    }

    private static NodeStatus node(int id, int leader, long index, SpaceStatus space) {
        Ballot ballot = leader == 0 ? Ballot.ZERO : new Ballot(1, new MemberId(leader));
        Genesis genesis =
                new Genesis(new ClusterId(1), 1, new Configuration(1, List.of(member(1), member(2), member(3))));
        return new NodeStatus(
                NodeStatus.State.SERVING,
                "",
                new MemberId(id),
                "n" + id,
                Optional.of(genesis),
                id == leader ? Effect.Role.LEADER : Effect.Role.FOLLOWER,
                ballot,
                ballot,
                index,
                index,
                index,
                List.of(),
                true,
                0,
                0,
                0,
                space);
    }

    private static Reported up(int id, int leader, long index, SpaceStatus space) {
        return new Reported(member(id), true, new Vitals(() -> 0).report(node(id, leader, index, space), "", 0), null);
    }

    private static Reported up(int id, int leader) {
        return up(id, leader, 20_000, SpaceStatus.UNLIMITED);
    }

    private static Reported down(int id) {
        return new Reported(member(id), false, null, "no connection");
    }

    private static String verdict(Reported... members) {
        ClusterStatus status = new ClusterStatus(node(1, 2, 1, SpaceStatus.UNLIMITED), List.of(members));
        return status.health() + " " + status.alarms().stream().map(Alarm::code).toList();
    }

    @Test
    void missingMembersAndLeaders() {
        assertThat(verdict(up(1, 2), up(2, 2), up(3, 2))).isEqualTo("ok []");
        assertThat(verdict(up(1, 2), up(2, 2), down(3))).isEqualTo("degraded [unreachable]");
        assertThat(verdict(up(1, 2), down(2), up(3, 2))).isEqualTo("unavailable [no_leader, unreachable]");
        assertThat(verdict(up(1, 1), down(2), down(3))).isEqualTo("unavailable [no_quorum, unreachable, unreachable]");
        assertThat(verdict(up(1, 2), up(2, 2), up(3, 0))).isEqualTo("degraded [not_serving]");
    }

    @Test
    void aLeaderWithAnOlderVersionIsNoAlarm() {
        assertThat(verdict(up(1, 2), new Reported(member(2), true, null, "older"), up(3, 2)))
                .isEqualTo("ok []");
    }

    @Test
    void lagAndSpace() {
        SpaceStatus low = new SpaceStatus(SpaceStatus.State.OK, 5, 95, 100, 0, List.of());
        assertThat(verdict(up(1, 2, 1, SpaceStatus.UNLIMITED), up(2, 2), up(3, 2, 20_000, low)))
                .isEqualTo("degraded [lagging, low_space]");
        assertThat(verdict(up(1, 2), up(2, 2), up(3, 2, 1, FULL))).isEqualTo("degraded [no_space]");
        assertThat(verdict(up(1, 2, 1, FULL), up(2, 2), up(3, 2, 1, FULL)))
                .isEqualTo("unavailable [no_space, no_space, no_space]");
    }
}
