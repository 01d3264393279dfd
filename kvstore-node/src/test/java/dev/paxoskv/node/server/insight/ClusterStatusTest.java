package dev.paxoskv.node.server.insight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Alarm;
import dev.paxoskv.client.internal.wire.MemberStatus;
import dev.paxoskv.client.internal.wire.Placed;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Impairment;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.insight.ClusterStatus.Reported;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alarms that follow from the reports of three voters, collected by the first. */
class ClusterStatusTest {
    private static final SpaceStatus FULL = new SpaceStatus(SpaceStatus.State.NO_SPACE, 0, 100, 100, 0, List.of());

    private static Member member(int id) {
        return new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "localhost:" + id, "", "");
    }

    private static NodeStatus node(int id, int leader, long index, SpaceStatus space) {
        return node(id, leader, index, space, NodeStatus.State.SERVING);
    }

    private static NodeStatus node(int id, int leader, long index, SpaceStatus space, NodeStatus.State state) {
        Ballot ballot = leader == 0 ? Ballot.ZERO : new Ballot(1, new MemberId(leader));
        Genesis genesis =
                new Genesis(new ClusterId(1), 1, new Configuration(1, List.of(member(1), member(2), member(3))));
        return new NodeStatus(
                state,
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

    @ParameterizedTest
    @CsvSource({
        "CUT_OFF, is cut off",
        "HUNG_DISK, has a disk that does not respond",
        "STANDSTILL, applies no writes",
        "RELAYED, has no link to the leader",
        "BAD_LINKS, has links that lose"
    })
    void anImpairedMemberIsNamedWithTheCause(Impairment impairment, String problem) {
        Vitals vitals = new Vitals(() -> 0);
        assertThat(withThirdMember(vitals).alarms()).isEmpty();

        vitals.watchImpairment(() -> impairment);

        assertThat(withThirdMember(vitals).health()).isEqualTo("degraded");
        assertThat(withThirdMember(vitals).alarms()).singleElement().satisfies(alarm -> {
            assertThat(alarm.code()).isEqualTo("impaired");
            assertThat(alarm.problem()).startsWith("n3 " + problem);
        });
    }

    private static ClusterStatus withThirdMember(Vitals vitals) {
        Reported third = new Reported(
                member(3),
                true,
                up(3, 1, vitals).status(),
                null,
                Pressure.NONE,
                new HostReport.Received("n3", Wire.read(Wire.write(vitals.host(0)), HostReport.class), 0, 0));
        Vitals healthy = new Vitals(() -> 0);
        return new ClusterStatus(
                node(1, 1, 20_000, SpaceStatus.UNLIMITED),
                List.of(up(1, 1, healthy), up(2, 1, healthy), third),
                Map.of());
    }

    static Reported up(int id, int leader, Vitals vitals) {
        return new Reported(
                member(id), true, vitals.report(node(id, leader, 20_000, SpaceStatus.UNLIMITED), "", 0), null);
    }

    static ClusterStatus status(Reported... members) {
        return new ClusterStatus(node(1, 2, 1, SpaceStatus.UNLIMITED), List.of(members), Map.of());
    }

    static Reported up(int id, int leader) {
        return up(id, leader, 20_000, SpaceStatus.UNLIMITED);
    }

    static Reported down(int id) {
        return new Reported(member(id), false, null, "no connection");
    }

    private static String verdict(Reported... members) {
        ClusterStatus status = status(members);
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVING  |                    | it is catching up, or hears no leader
            SERVING  | it was rolled back | it was rolled back
            STARTING |                    | it is starting
            """)
    void aMemberThatIsNotReadyIsNotCalledServing(NodeStatus.State state, @Nullable String detail, String reason) {
        NodeStatus third = node(3, 0, 20_000, SpaceStatus.UNLIMITED, state).withDetail(detail == null ? "" : detail);
        Reported reported = new Reported(member(3), true, new Vitals(() -> 0).report(third, "", 0), null);

        assertThat(status(up(1, 2), up(2, 2), reported).alarms())
                .extracting(Alarm::problem)
                .containsExactly("n3 is not ready: " + reason + ".");
    }

    @Test
    void aRemovedNodeDoesNotReportALostQuorum() {
        NodeStatus removed = node(1, 0, 1, SpaceStatus.UNLIMITED, NodeStatus.State.REMOVED);

        assertThat(new ClusterStatus(removed, List.of(down(2), down(3)), Map.of()).alarms())
                .extracting(Alarm::code)
                .containsExactly("removed");
    }

    @ParameterizedTest
    @CsvSource({PeerReports.OTHER_CLUSTER + ", other_cluster", PeerReports.OTHER_DATA + ", diverged"})
    void aMemberWithAnotherHistoryIsCriticalAndKeepsItsData(String reason, String code) {
        Reported other = new Reported(member(3), false, null, reason + " (details)");

        assertThat(verdict(up(1, 0), up(2, 2), other)).isEqualTo("degraded [" + code + ", not_serving]");
        Alarm alarm = status(up(1, 2), up(2, 2), other).alarms().getFirst();
        assertThat(alarm.severity()).isEqualTo("critical");
        assertThat(alarm.problem()).contains(reason + " (details)");
        assertThat(alarm.action()).contains("keep all data directories").doesNotContain("replace");
    }

    @Test
    void aNodeThatIsOutExplainsItselfAndDoesNotReportALostQuorum() {
        NodeStatus out = status().node()
                .under(new Verdict(new Exclusion(Exclusion.Cause.DIVERGED, "the remedy", false), List.of()));
        Reported other = new Reported(member(3), false, null, PeerReports.OTHER_DATA);

        List<Alarm> alarms = new ClusterStatus(out, List.of(up(1, 0), down(2), other), Map.of()).alarms();

        assertThat(alarms).extracting(Alarm::code).containsExactly("excluded", "diverged");
        assertThat(alarms.getFirst().problem()).contains("the remedy");
    }

    @Test
    void aLeaderThatDeclinesToAnswerIsNoAlarm() {
        assertThat(verdict(up(1, 2), new Reported(member(2), true, null, "busy"), up(3, 2)))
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

    private static Reported secured(boolean open, int certificateHours, int crlHours) {
        Vitals vitals = new Vitals(() -> 0);
        vitals.watchSecurity(
                () -> new MemberStatus.Security(open, certificateHours * 3_600_000L, crlHours * 3_600_000L, List.of()));
        return up(1, 1, vitals);
    }

    @Test
    void openAccessAndTlsFilesAreOnlyNoticesUntilTheyHaveExpired() {
        assertThat(verdict(secured(false, 1, 1))).isEqualTo("ok []");
        assertThat(verdict(secured(false, 0, 0))).isEqualTo("degraded [certificate_expires, crl_expires]");
        assertThat(verdict(secured(true, 169, 25))).isEqualTo("ok []");
        assertThat(status(secured(true, 169, 25)).notices())
                .extracting(Alarm::code)
                .containsExactly("open_access");
        assertThat(status(secured(false, 72, -3)).alarms())
                .extracting(Alarm::problem)
                .containsExactly("n1 has a revocation list that expired 3h0m ago.");
        assertThat(status(secured(false, 72, -3)).notices())
                .extracting(Alarm::problem)
                .containsExactly("n1 has a certificate that expires in 3d0h.");
    }

    private static Reported archived(int id, long secondsAgo, @Nullable String error) {
        Vitals vitals = new Vitals(() -> 0);
        vitals.archiver(() -> Optional.of(new MemberStatus.Archiver(1, 1000 * secondsAgo, error)));
        return up(id, 1, vitals);
    }

    @Test
    void theNewestReportOfAnArchiverCounts() {
        assertThat(verdict(archived(1, 900, "denied"), archived(2, 1, null))).isEqualTo("ok []");
        assertThat(verdict(archived(1, 900, null), archived(2, 1, "denied"))).isEqualTo("degraded [archive_failing]");
        assertThat(verdict(archived(1, 900, null), up(2, 1))).isEqualTo("degraded [archive_stale]");
    }

    @ParameterizedTest
    @CsvSource({
        "2, 60, 30, false, history 60.0 MiB",
        "2, 60, 30, false, Compact the history",
        "2, 0, 30, false, 68.0 MiB are dead space",
        "2, 0, 30, false, foreign files in its data directory",
        "39, 0, 30, false, delete keys",
        "39, 1, 60, false, delete keys",
        "5, 1, 94, false, shortens its log",
        "2, 68, 30, true, raise the heap"
    })
    void theAdviceFollowsWhatTakesTheSpace(long data, long history, long log, boolean lacksMemory, String advice) {
        MemberStatus.Shares shares =
                MemberStatus.Shares.of(100 << 20, data << 20, history << 20, log << 20, lacksMemory);

        assertThat(SpaceAdvice.of(new MemberStatus.Space("no_space", 0, 0, 0, 0, shares)))
                .contains(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "a b c, false",
        "a a b, true",
        "a a a, true",
        "a, false",
        "a b, true",
        "a a b c, true",
        "a a b b c, false",
        "a - -, false",
        "- a a, true"
    })
    void warnsIfTheLossOfOnePlaceLeavesNoQuorum(String places, boolean warns) {
        List<Reported> members =
                new ArrayList<>(List.of(new Reported(member(9).as(Member.Role.LEARNER), true, null, "")));
        Map<MemberId, Placed> placed = new HashMap<>(Map.of(new MemberId(9), new Placed("a", "a", 0)));
        for (String place : places.replace("-", "").split(" ", -1)) {
            placed.put(new MemberId(members.size()), new Placed(place, place, 0));
            members.add(up(members.size(), 1));
        }
        ClusterStatus status = new ClusterStatus(status().node(), members, placed);

        assertThat(status.notices().stream().map(Alarm::code).toList())
                .isEqualTo(warns ? List.of("host_holds_quorum", "zone_holds_quorum") : List.of());
        assertThat(status.health()).isEqualTo("ok");
    }

    @Test
    void theHostFollowsFromThePeerAddress() {
        Reported[] members = Stream.of(1, 2, 3)
                .map(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "h" + id / 2 + ":" + id, "", ""))
                .map(member -> new Reported(member, true, null, "busy"))
                .toArray(Reported[]::new);

        assertThat(status(members).notices())
                .extracting(Alarm::problem)
                .containsExactly("The loss of host h1 would leave no quorum: it has 2 of 3 voters (n2, n3).");
    }
}
