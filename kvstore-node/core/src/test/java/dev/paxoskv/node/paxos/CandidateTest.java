package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests a candidate whose Phase 1 does not complete. */
class CandidateTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final ClusterId CLUSTER = new ClusterId(5);
    private static final MemberId SELF = new MemberId(3);
    private static final MemberId SILENT = new MemberId(2);

    private final PaxosNode node = new PaxosNode(TUNING, genesis(), SELF, Recovered.nothing());
    private final Queue<Input> inputs = new ArrayDeque<>();
    private final List<Ballot> prepared = new ArrayList<>();

    private static Genesis genesis() {
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        return new Genesis(CLUSTER, 256, new Configuration(1, members));
    }

    /**
     * The only other running member takes part in elections, but its promises never arrive. The candidate must not wait
     * forever, because a new ballot can get a new answer.
     */
    @Test
    void candidateWithoutPromisesRetriesWithNewBallot() {
        for (int tick = 0; tick < 10 * TUNING.electionTicks(); tick++) {
            inputs.add(new Input.Tick());
            while (!inputs.isEmpty()) {
                node.step(inputs.remove()).forEach(this::execute);
            }
        }
        assertThat(prepared.stream().distinct()).hasSizeGreaterThan(1).isSorted();
    }

    private void execute(Effect effect) {
        if (effect instanceof Effect.Send(Envelope sent)) {
            deliver(sent);
        } else if (effect instanceof Effect.Persist write) {
            write.sendAfterSync().forEach(this::deliver);
            inputs.add(new Input.Persisted(write.id(), 1));
        }
    }

    private void deliver(Envelope sent) {
        if (sent.to().equals(SELF)) {
            inputs.add(new Input.Received(sent));
        } else if (sent.to().equals(SILENT) && sent.message() instanceof Message.Prepare prepare) {
            prepared.add(prepare.ballot());
        } else if (sent.to().equals(SILENT) && sent.message() instanceof Message.ElectionRequest(long round)) {
            Message reply = new Message.ElectionReply(round, Ballot.ZERO, Ballot.ZERO, false, 0);
            inputs.add(new Input.Received(new Envelope(CLUSTER, SILENT, SELF, Envelope.PROTOCOL_VERSION, reply)));
        }
    }
}
