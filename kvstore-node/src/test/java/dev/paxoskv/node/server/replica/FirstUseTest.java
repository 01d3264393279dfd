package dev.paxoskv.node.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.command.RequestId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first use of a feature needs only a quorum, also in a cluster that had one founder. Uses real threads and files. */
@Tag("ci")
@Timeout(120)
class FirstUseTest {
    private static final RequestClass RULE = new RequestClass("team", List.of("app"), List.of(), List.of(), 1, 0, 0);

    @TempDir
    Path directory;

    @Test
    void eachFeatureWorksWithOneOfThreeMembersDown() {
        try (LocalReplicas cluster = new LocalReplicas(directory, 1, MembershipTest.options())) {
            Replica founder = cluster.start(0);
            Member second = cluster.add();
            Member third = cluster.add();
            cluster.start(1);
            Replica last = cluster.start(2);
            for (Member added : List.of(second, third)) {
                MembershipTest.done(founder, new Change.AddLearner(added));
                MembershipTest.done(founder, new Change.Promote(added.id()));
            }
            cluster.stopCleanly(last);
            assertThat(founder.status().genesis().orElseThrow().isRestored()).isFalse();

            succeeds(founder, new OpenClientSession(new GrantLease(1, 600)));
            succeeds(founder, new SessionWrite(new RequestId(1, 0, 0), 0, null, Put.of(new byte[1], new byte[1])));
            succeeds(founder, new SetClass(RULE));
            succeeds(founder, new SetFence(1, true));
            Change.Reserve reservation = new Change.Reserve(new MemberId(99), "later:3000", false);
            MembershipTest.done(founder, reservation);
            MembershipTest.done(founder, new Change.Demote(third.id()));

            Configuration end = founder.confirmed().join().configuration().orElseThrow();
            assertThat(end.voters()).containsExactlyInAnyOrder(cluster.member(0).id(), second.id());
            assertThat(end.member(reservation.id())).contains(reservation.member());
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static void succeeds(Replica node, Operation write) {
        assertThat(node.write(write).join()).isNotInstanceOf(Reply.Failure.class);
    }
}
