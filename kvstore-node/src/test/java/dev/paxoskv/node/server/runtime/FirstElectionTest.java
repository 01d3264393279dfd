package dev.paxoskv.node.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.NodeStatus.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how long HTTP waits for the node. The timeout only ends a test that hangs. */
@Timeout(300)
class FirstElectionTest {
    private static final Duration NO_LIMIT = Duration.ofDays(1);

    @Test
    void waitsWhileTheNodeStartsAndHasNoLeader() {
        Deque<NodeStatus> statuses = new ArrayDeque<>(List.of(
                status(State.STARTING, "the node is starting"),
                status(State.SERVING, ""),
                status(State.SERVING, "this member is lagging"),
                status(State.SERVING, "")));
        FirstElection.await(statuses::removeFirst, NO_LIMIT);
        assertThat(statuses).as("statuses after the end").hasSize(1);
    }

    @Test
    void doesNotWaitForNodeWithoutClusterOrAfterFailure() {
        FirstElection.await(() -> status(State.UNFORMED, "waits for n2"), NO_LIMIT);
        FirstElection.await(() -> status(State.FAILED, "the disk failed"), NO_LIMIT);
    }

    @Test
    void doesNotWaitForOnlyMember() {
        FirstElection.await(FirstElectionTest::statusOfOnlyMember, NO_LIMIT);
    }

    @Test
    void waitsForLimitedTime() {
        FirstElection.await(() -> status(State.SERVING, ""), Duration.ofMillis(1));
    }

    private static NodeStatus status(State state, String detail) {
        return StartupGate.notServing(state, new MemberId(1), "n1", detail);
    }

    private static NodeStatus statusOfOnlyMember() {
        NodeStatus status = status(State.SERVING, "");
        Member member = new Member(status.member(), "n1", Member.Role.VOTER, "n1:3000", "n1:4000", "n1:5000");
        return new NodeStatus(
                status.state(),
                status.detail(),
                status.member(),
                status.name(),
                status.genesis(),
                status.role(),
                status.leader(),
                status.promised(),
                status.commitIndex(),
                status.appliedIndex(),
                status.revision(),
                List.of(member),
                status.sessionOpen(),
                status.pendingWrites(),
                status.pendingReads(),
                status.storedBytes(),
                status.space());
    }
}
