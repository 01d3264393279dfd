package dev.paxoskv.node.transport;

import static dev.paxoskv.node.transport.PeerTransportTest.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.formation.MemberLocations.Origin;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.transport.Exclusion.Cause;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with real connections which of the processes that have the id of a member takes part. */
@Timeout(300)
class CopiesTest {
    private final List<TestNode> nodes = new ArrayList<>();
    private final TestNode peer = node(1);
    private final TestNode member = node(2);
    private long round;

    private TestNode node(int id) {
        nodes.add(new TestNode(id, OPTIONS));
        return nodes.getLast();
    }

    @AfterEach
    void close() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void aCopyStaysOutWhileTheMemberIsDownAndDoesNotCountAgainstIt() {
        TestNode copy = node(2);
        copy.journalEnd = 900;
        peer.start(member.peer());
        copy.start(peer.peer());
        assertThat(awaitExclusion(copy, Cause.OTHER_ADDRESS)).contains(member.address(), copy.address());
        assertThat(peer.events.rejections).containsOnly(Cause.OTHER_ADDRESS);
        awaitReport(copy, peer, "rejects this node as a copy");
        member.start(peer.peer());
        exchange(peer, member);
        assertThat(copy.batches).isEmpty();
    }

    @Test
    void aCloneWithTheSameSettingsDoesNotDisplaceTheRunningMember() {
        connect();
        TestNode clone = node(2);
        clone.startedAt = member.address();
        clone.start(peer.peer());
        awaitExclusion(clone, Cause.OTHER_ADDRESS);
        exchange(peer, member);
    }

    @ParameterizedTest
    @ValueSource(strings = {":1", "behind-a-proxy.invalid:3000"})
    void membersNeedNotKnowTheAddressesAtWhichTheyAnswer(String own) {
        peer.startedAt = own;
        member.startedAt = own;
        connect();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveWorksIfEitherSideKnowsItAndLeavesTheOldDirectoryOut(boolean peerKnows) {
        connect();
        TestNode moved = node(2);
        moved.start(peer.peer());
        awaitExclusion(moved, Cause.OTHER_ADDRESS);
        Configuration after = new Configuration(
                2,
                Stream.of(peer, moved)
                        .map(each -> new Member(
                                each.self.member(), each.self.name(), Member.Role.VOTER, each.address(), "h:1", "g:1"))
                        .toList());
        (peerKnows ? peer : moved).transport().members(after, after);
        awaitExclusion(member, Cause.OTHER_ADDRESS);
        exchange(peer, moved);
        assertThat(report(moved, peer)).doesNotContain("copy");
    }

    @Test
    void aRolledBackMemberStaysOutAfterRestartsOfBothSides() {
        connect();
        member.journalEnd = 200;
        exchange(peer, member);
        member.stop();
        peer.stop();
        member.journalEnd = 199;
        peer.start(member.peer());
        member.start(peer.peer());
        assertThat(awaitExclusion(member, Cause.ROLLED_BACK)).contains("member remove");
        Await.until("the peer knows", TestNode.PATIENCE, () -> peer.events.rejections.contains(Cause.ROLLED_BACK));
        assertThat(peer.transport().exclusion()).isEmpty();
        awaitReport(peer, member, "its data directory was rolled back");
        awaitReport(member, peer, "the data directory of " + member.self.name() + " was rolled back");
        peer.stop();
        member.stop();
        member.start();
        assertThat(member.transport().exclusion()).map(Exclusion::cause).contains(Cause.ROLLED_BACK);
    }

    @Test
    void aMemberThatWasAbsentLearnsTheEvidenceFromAnother() {
        TestNode absent = node(3);
        member.journalEnd = 200;
        peer.start(member.peer(), absent.peer());
        member.start(peer.peer());
        exchange(peer, member);
        member.stop();
        absent.start(peer.peer(), member.peer());
        exchange(peer, absent);
        peer.stop();
        member.journalEnd = 100;
        member.start(absent.peer());
        awaitExclusion(member, Cause.ROLLED_BACK);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.1, SAME_HOST",
        "192.0.2.2, 192.0.2.1, OTHER_HOST",
        "2001:db8::1, [2001:DB8:0::1], SAME_HOST",
        "::1, localhost, SAME_HOST",
        "192.0.2.1, localhost, OTHER_HOST",
        "127.0.0.1, 127.0.0.13, UNKNOWN",
        "192.0.2.1, kv-0.kv-peers.prod.svc, UNKNOWN"
    })
    void comparesTheOriginWithTheHost(String origin, String host, Origin expected) {
        assertThat(PeerIdentities.compare(InetAddress.ofLiteral(origin), host)).isEqualTo(expected);
    }

    private void connect() {
        peer.start(member.peer());
        member.start(peer.peer());
        exchange(peer, member);
    }

    /** Requires that new messages arrive in both directions. */
    private void exchange(TestNode a, TestNode b) {
        Message message = new Message.ElectionRequest(++round);
        Await.until("messages arrive", TestNode.PATIENCE, () -> {
            a.send(b, message);
            b.send(a, message);
            return Stream.of(a, b)
                    .allMatch(node -> node.batches.stream()
                            .flatMap(List::stream)
                            .anyMatch(envelope -> envelope.message().equals(message)));
        });
        assertThat(a.transport().exclusion()).isEmpty();
        assertThat(b.transport().exclusion()).isEmpty();
    }

    private static void awaitReport(TestNode asking, TestNode asked, String reason) {
        Await.until(reason, TestNode.PATIENCE, () -> report(asking, asked).contains(reason));
    }

    private static String report(TestNode asking, TestNode asked) {
        return asking.transport().ask(asked.self.member(), new byte[0]).join().toString();
    }

    private static String awaitExclusion(TestNode node, Cause cause) {
        Await.until(
                "the node stays out: " + cause,
                TestNode.PATIENCE,
                () -> node.transport().exclusion().map(Exclusion::cause).equals(Optional.of(cause)));
        return node.transport().exclusion().orElseThrow().text();
    }
}
