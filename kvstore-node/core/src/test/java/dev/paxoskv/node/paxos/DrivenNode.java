package dev.paxoskv.node.paxos;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One of three voters, for which a test plays the disk and the other two. */
final class DrivenNode {
    static final MemberId SELF = new MemberId(1);
    static final MemberId SECOND = new MemberId(2);
    static final MemberId THIRD = new MemberId(3);

    /** The ballot of {@link #campaign} and {@link #lead}. */
    static final Ballot OWN = new Ballot(2, SELF);

    private static final ClusterId CLUSTER = new ClusterId(5);

    private final PaxosNode node;
    private final List<Effect.Persist> writing = new ArrayList<>();

    DrivenNode(Recovered recovered) {
        List<Member> members = Stream.of(SELF, SECOND, THIRD)
                .map(id -> new Member(id, "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        node = new PaxosNode(
                Tuning.defaults(), new Genesis(CLUSTER, 256, new Configuration(1, members)), SELF, recovered);
    }

    /** Starts Phase 1. The own promise is not durable yet. */
    void campaign() {
        receive(SECOND, new Message.TimeoutNow(new Ballot(1, SECOND)));
    }

    /** Completes Phase 1, after which the node proposes its barrier at slot 1. */
    void lead() {
        campaign();
        sync();
        promiseOf(SECOND);
    }

    void promiseOf(MemberId member) {
        receive(member, new Message.Promise(OWN, 1, 0, List.of(), 0, 0, List.of()));
    }

    /** Completes the writes so far. */
    void sync() {
        List<Effect.Persist> written = List.copyOf(writing);
        writing.clear();
        for (Effect.Persist write : written) {
            write.sendAfterSync().stream()
                    .filter(sent -> sent.to().equals(SELF))
                    .forEach(sent -> step(new Input.Received(sent)));
            step(new Input.Persisted(write.id(), 1));
        }
    }

    List<Effect> receive(MemberId from, Message message) {
        return step(new Input.Received(new Envelope(CLUSTER, from, SELF, Envelope.PROTOCOL_VERSION, message)));
    }

    List<Effect> step(Input input) {
        List<Effect> effects = node.step(input);
        for (Effect effect : effects) {
            if (effect instanceof Effect.Persist write) {
                writing.add(write);
            }
        }
        return effects;
    }

    PaxosNode.Status status() {
        return node.status();
    }
}
