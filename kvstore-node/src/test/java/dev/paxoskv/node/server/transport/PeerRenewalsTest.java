package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Member.Role;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how member 1 asks other members to remember renewals of leases. */
@Timeout(300)
class PeerRenewalsTest {
    private static final List<Long> LEASES = List.of(7L, -8L);

    private final List<TestNode> nodes = new ArrayList<>();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

    /** Each attempt has its own number, so late requests of earlier attempts do not count. */
    private long attempt;

    private record Request(int member, List<Long> leases, long renewals) {}

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "5, 2"})
    void asksAsManyVotersAsAQuorumNeeds(int voters, int asked) throws Exception {
        start(voters, Set.of());
        use(voters(1, voters), voters(1, voters));
        assertThat(awaitRemembered()).hasSize(asked);
    }

    @Test
    void asksOtherVotersAfterAFailure() throws Exception {
        start(5, Set.of(2, 4));
        use(voters(1, 5), voters(1, 5));
        assertThat(awaitRemembered()).containsExactlyInAnyOrder(3, 5);
    }

    @Test
    void twoOfFiveVotersAreNotEnough() throws Exception {
        start(5, Set.of(2, 3, 4));
        use(voters(1, 5), voters(1, 5));
        for (int i = 0; i < 10; i++) {
            assertThat(remember()).isFalse();
        }
    }

    @Test
    void learnersDoNotCount() throws Exception {
        start(4, Set.of());
        use(voters(2, 3), voters(2, 3));
        assertThat(awaitRemembered()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void aChangeOfTheVotersNeedsAQuorumOfBothConfigurations() throws Exception {
        start(4, Set.of());
        use(voters(1, 3), voters(1, 4));
        assertThat(awaitRemembered()).hasSize(2);
        use(voters(1, 4), voters(1, 3));
        assertThat(awaitRemembered()).hasSize(2);
    }

    @Test
    void theOnlyVoterWaitsForTheLog() throws Exception {
        start(2, Set.of());
        use(voters(1, 1), voters(1, 1));
        assertThat(remember()).isFalse();
    }

    @Test
    void rejectsACallerOfAnotherCluster() throws Exception {
        try (TestNode stranger = new TestNode(new ClusterId(0xbad), 1, PeerTransportTest.OPTIONS);
                TestNode member = new TestNode(2, PeerTransportTest.OPTIONS)) {
            member.endpoint.serveRenewals(backup(2, true));
            member.start();
            boolean answer = RenewalCall.send(
                            stranger.channels.open(member.address()),
                            Handshakes.hello(stranger.self, stranger.address(), member.self.member()),
                            LEASES,
                            3)
                    .get(1, TimeUnit.MINUTES);
            assertThat(answer).isFalse();
            assertThat(requests).isEmpty();
        }
    }

    /** Starts nodes, and connects the first one to all others. */
    private void start(int count, Set<Integer> rejecting) throws InterruptedException {
        for (int id = 1; id <= count; id++) {
            TestNode node = new TestNode(id, PeerTransportTest.OPTIONS);
            node.endpoint.serveRenewals(backup(id, !rejecting.contains(id)));
            nodes.add(node);
        }
        TestNode first = nodes.getFirst();
        List<TestNode> others = nodes.subList(1, count);
        others.forEach(other -> other.start(first.peer()));
        first.start(others.stream().map(TestNode::peer).toArray(Peer[]::new));
        for (int i = 1; i < count; i++) {
            first.events.awaitConnected();
        }
    }

    private RenewalBackup backup(int member, boolean remembers) {
        return (leases, renewals) -> {
            requests.add(new Request(member, leases, renewals));
            return CompletableFuture.completedFuture(remembers);
        };
    }

    /** Returns a configuration of all nodes. Those outside this range of ids are learners. */
    private Configuration voters(int first, int last) {
        List<Member> members = new ArrayList<>();
        for (TestNode node : nodes) {
            long id = node.self.member().value();
            Role role = id >= first && id <= last ? Role.VOTER : Role.LEARNER;
            members.add(new Member(node.self.member(), node.self.name(), role, node.address(), "", ""));
        }
        return new Configuration(1, members);
    }

    private void use(Configuration lastSettled, Configuration latest) {
        nodes.getFirst().transport().members(lastSettled, latest);
    }

    /**
     * Repeats the request until it succeeds: on a busy machine, an answer may take longer than the node waits.
     *
     * @return the members that got the successful request
     */
    private List<Integer> awaitRemembered() throws Exception {
        boolean done = false;
        while (!done) {
            done = remember();
        }
        return requests.stream()
                .filter(request ->
                        request.renewals() == attempt && request.leases().equals(LEASES))
                .map(Request::member)
                .toList();
    }

    private boolean remember() throws Exception {
        attempt++;
        return nodes.getFirst().transport().remember(LEASES, attempt).get(1, TimeUnit.MINUTES);
    }
}
