package dev.paxoskv.node.server.transport;

import static dev.paxoskv.node.server.transport.PeerTransportTest.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.MemberLocations.Origin;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.ContentRounds.Round;
import dev.paxoskv.node.paxos.standing.Digest;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.transport.formation.ClusterDiscovery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with real connections which of the processes that have the id of a member takes part. */
@Timeout(300)
@Tag("ci")
class CopiesTest {
    /** No handshake or probe times out during a test. */
    private static final TransportOptions PATIENT = new TransportOptions(
            OPTIONS.maxFrameBytes(),
            OPTIONS.frameBytes(),
            OPTIONS.queueBytes(),
            OPTIONS.queueMessages(),
            OPTIONS.minBackoff(),
            OPTIONS.maxBackoff(),
            Duration.ofHours(1),
            OPTIONS.probeInterval(),
            Duration.ofHours(1),
            OPTIONS.keepOut(),
            OPTIONS.farewell());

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
        Configuration after = configuration(2, peer, moved);
        (peerKnows ? peer : moved).transport().members(after, after);
        if (!peerKnows) {
            awaitRejection();
            exchange(peer, member); // the word of a caller does not displace a member that answers
            member.stop();
            exchange(peer, moved);
            member.start(peer.peer());
        }
        awaitExclusion(member, Cause.OTHER_ADDRESS);
        exchange(peer, moved);
        assertThat(report(moved, peer)).doesNotContain("copy");
    }

    @Test
    void aReportedMoveEndsWithItsCaller() {
        TestNode copy = node(2);
        peer.start(member.peer());
        copy.start(peer.peer());
        copy.transport().members(configuration(2, peer, copy), configuration(2, peer, copy));
        exchange(peer, copy);
        copy.stop();
        member.start(peer.peer());
        exchange(peer, member);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void membersWithDifferentDataPartWithoutTrafficAndRememberIt(boolean connectedBefore) {
        if (connectedBefore) {
            connect();
        } else {
            peer.start();
            member.start();
        }
        apply(peer, 10_000, 1);
        apply(member, 3, 2);
        peer.transport().update(AddressBook.of(List.of(member.peer())));
        member.transport().update(AddressBook.of(List.of(peer.peer())));

        assertThat(awaitExclusion(member, Cause.DIVERGED)).contains("only copy", "aside");
        awaitExclusion(peer, Cause.DIVERGED);
        awaitReport(peer, member, "its data differs");
        peer.stop();
        member.stop();
        member.start();
        assertThat(member.standing.verdict().differing()).containsExactly(peer.self.member());
    }

    @Test
    void aMemberWithOtherStoredDataLeavesUntilItHasTheHashOfTheMajority() {
        TestNode third = node(3);
        Configuration all = configuration(1, peer, member, third);
        for (TestNode each : nodes) {
            each.start();
            each.transport().members(all, all);
        }
        Await.until("a round spreads", TestNode.PATIENCE, () -> {
            peer.standing.report(now -> now.rounds().tick(7, 0));
            return member.standing.get(now -> now.rounds().open()).equals(Optional.of(new Round(1, 7)));
        });
        nodes.forEach(each ->
                each.standing.report(now -> now.content().hashed(new Hash(7, each.equals(member) ? 2 : 1))));

        assertThat(awaitExclusion(member, Cause.DIVERGED)).contains("a majority at revision 7");
        awaitReport(peer, member, "its data differs");
        exchange(peer, third);
        peer.stop();
        peer.start();
        peer.transport().members(all, all);
        Await.until(
                "a new process learns of the alarm",
                TestNode.PATIENCE,
                () -> peer.standing.verdict().corrupt(peer.self.member()).equals(List.of(member.self.member())));

        member.standing.report(now -> now.content().hashed(new Hash(7, 1)));
        exchange(peer, member);
        Await.until(
                "the alarm ends",
                TestNode.PATIENCE,
                () -> nodes.stream().allMatch(each -> each.standing.verdict().equals(Verdict.IN)));
    }

    @Test
    void twoMembersWithOtherStoredDataServeNoClientsUntilAThirdDecides() {
        TestNode third = node(3);
        Configuration all = configuration(1, peer, member, third);
        for (TestNode each : List.of(peer, member)) {
            each.start();
            each.transport().members(all, all);
            each.standing.report(now -> now.content().hashed(new Hash(7, each.equals(member) ? 2 : 1)));
        }
        assertThat(awaitExclusion(peer, Cause.DIVERGED)).contains("No majority", "paxoskv recover");
        awaitExclusion(member, Cause.DIVERGED);
        assertThat(peer.standing.separationFrom(member.self.member())).isEmpty();

        third.start();
        third.transport().members(all, all);
        third.standing.report(now -> now.content().hashed(new Hash(7, 1)));
        Await.until(
                "the majority serves",
                TestNode.PATIENCE,
                () -> peer.exclusion().isEmpty() && third.exclusion().isEmpty());
        assertThat(member.exclusion()).isPresent();
    }

    @Test
    void anUnknownCallerShowsARollbackOnlyAfterItHasAnswered() throws InterruptedException {
        member.journalEnd = 200;
        connect();
        member.stop();
        member.journalEnd = 100;
        Genesis genesis = new Genesis(TestNode.CLUSTER, 8, configuration(1, member));
        member.start();
        member.endpoint.reportForeignCallers(member.discovery(Membership.of(genesis)));
        peer.events.awaitDisconnected("different histories");
        assertThat(member.exclusion()).isEmpty();

        peer.endpoint.serveIdentity(_ -> peer.introduction(new Membership(genesis, configuration(3, member, peer))));
        awaitExclusion(member, Cause.ROLLED_BACK);
    }

    @Test
    void aReplacedMemberExchangesNoMessagesWhileTheNewClusterExists() throws InterruptedException {
        TestNode recovered = node(3);
        Configuration old = configuration(1, peer, member, recovered);
        connect();
        member.transport().members(old, old);
        ClusterDiscovery discovery = member.discovery(Membership.of(new Genesis(TestNode.CLUSTER, 8, old)));
        Introduction founder =
                recovered.introduction(Membership.of(new Genesis(new ClusterId(9), 8, configuration(2, recovered))));
        recovered.endpoint.serveIdentity(_ -> founder.running(true, TestNode.CLUSTER));
        askUntil(discovery, recovered, true);
        assertThat(member.standing.separationFrom(peer.self.member())).isPresent();
        peer.events.awaitDisconnected("has stopped voting");

        recovered.endpoint.serveIdentity(
                _ -> new Introduction(new MemberId(4), "n3", 1, founder.list(), null, MemberId.NONE));
        askUntil(discovery, recovered, false);
        exchange(peer, member);
    }

    private void askUntil(ClusterDiscovery discovery, TestNode asked, boolean isOut) {
        Await.until("an answer", TestNode.PATIENCE, () -> {
            discovery.ask(asked.address(), (_, _) -> {});
            discovery.settled(asked.address()).join();
            return member.exclusion().isPresent() == isOut;
        });
    }

    @Test
    void aNewProcessSendsNothingWhileItAsksAnotherCluster() throws InterruptedException {
        TestNode recovered = new TestNode(new ClusterId(9), 3, OPTIONS);
        nodes.add(recovered);
        recovered.start();
        CompletableFuture<Void> inquiry = new CompletableFuture<>();
        try (TestNode old = new TestNode(2, PATIENT)) {
            old.endpoint.reportForeignCallers(new PeerEndpoint.Inquiry() {
                @Override
                public void ask(String address, BiConsumer<Introduction, Introduction> answered) {}

                @Override
                public CompletableFuture<Void> settled(String address) {
                    return inquiry;
                }
            });
            old.start(peer.peer(), recovered.peer());
            old.events.awaitDisconnected("belongs to cluster");
            peer.start(old.peer());
            Await.until(
                    "a stream",
                    TestNode.PATIENCE,
                    () -> old.transport().isConnectedFor(peer.self.member(), StartBarrier.GRACE));

            old.send(peer, new Message.ElectionRequest(1));
            peer.reportedSpace.clear();
            Await.until("later probes", TestNode.PATIENCE, () -> peer.reportedSpace.size() > 2);
            assertThat(peer.batches).isEmpty();
            inquiry.complete(null);
            assertThat(peer.batch()).hasSize(1);
        }
    }

    @Test
    void aSilentPeerDoesNotHoldAStartUntilItsTimeout() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                TestNode started = new TestNode(2, PATIENT)) {
            peer.start(started.peer());
            started.start(peer.peer(), new Peer(new MemberId(3), "n3", "127.0.0.1:" + silent.getLocalPort()));
            exchange(peer, started);
        }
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
        assertThat(peer.exclusion()).isEmpty();
        awaitReport(peer, member, "its data directory was rolled back");
        awaitReport(member, peer, "the data directory of " + member.self.name() + " was rolled back");
        peer.stop();
        member.stop();
        member.start();
        assertThat(member.exclusion()).map(Exclusion::cause).contains(Cause.ROLLED_BACK);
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

    private static void apply(TestNode node, int slots, long hash) {
        node.standing.report(now -> LongStream.rangeClosed(1, slots)
                .forEach(slot -> now.comparison().applied(new Digest(slot, hash), false)));
    }

    private static Configuration configuration(long epoch, TestNode... voters) {
        return new Configuration(
                epoch,
                Stream.of(voters)
                        .map(each -> new Member(
                                each.self.member(), each.self.name(), Member.Role.VOTER, each.address(), "h:1", "g:1"))
                        .toList());
    }

    private void awaitRejection() {
        peer.events.rejections.clear();
        Await.until("the caller is rejected again", TestNode.PATIENCE, () -> !peer.events.rejections.isEmpty());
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
        assertThat(a.exclusion()).isEmpty();
        assertThat(b.exclusion()).isEmpty();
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
                () -> node.exclusion().map(Exclusion::cause).equals(Optional.of(cause)));
        return node.exclusion().orElseThrow().text();
    }
}
