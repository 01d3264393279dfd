package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how the leader of a new cluster raises the feature level, on a network that delivers each message immediately. */
class FeatureLevelTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final ClusterId CLUSTER = new ClusterId(5);
    private static final Genesis GENESIS =
            new Genesis(CLUSTER, 256, new Configuration(1, List.of(member(0), member(1))));

    private final List<PaxosNode> nodes = new ArrayList<>();
    private final Queue<Arrival> arrivals = new ArrayDeque<>();

    /** The feature levels that the first member has seen. */
    private final List<Integer> levels = new ArrayList<>();

    /** The version of the second member. */
    private int older;

    private record Arrival(int node, Input input) {}

    private static MemberId id(int node) {
        return new MemberId(node + 1);
    }

    private static Member member(int node) {
        return new Member(id(node), "n" + node, Member.Role.VOTER, "p" + node, "h" + node, "g" + node);
    }

    @Test
    void risesInOneStepToNewestLevelOfAllMembers() {
        start(Envelope.AUTOMATIC_LEVEL - 1);
        assertThat(levels).containsExactly(Configuration.BASE_LEVEL, older);
    }

    @ParameterizedTest
    @MethodSource("automaticAndNewest")
    void risesFurtherOnlyOnRequestAndIfAllMembersSupportIt(int version) {
        start(version);
        assertThat(levels).containsExactly(Configuration.BASE_LEVEL, Envelope.AUTOMATIC_LEVEL);

        for (int node = 0; node < nodes.size(); node++) {
            arrivals.add(new Arrival(
                    node, new Input.ChangeMembers(1, 2, new Change.RaiseFeatures(Envelope.PROTOCOL_VERSION))));
        }
        run();

        assertThat(levels.getLast()).isEqualTo(version);
    }

    @ParameterizedTest
    @MethodSource("withoutAndWithDemotion")
    void risesWithTheFirstDemotionIfAllMembersSupportIt(int version) {
        start(version);
        for (int node = 0; node < nodes.size(); node++) {
            arrivals.add(new Arrival(node, new Input.ChangeMembers(1, 2, new Change.Demote(id(1 - node)))));
        }
        run();

        boolean supported = version == Member.DEMOTION_LEVEL;
        assertThat(levels.getLast()).isEqualTo(supported ? version : Envelope.AUTOMATIC_LEVEL);
        assertThat(nodes.getFirst().status().latest().voters()).hasSize(supported ? 1 : 2);
    }

    private void start(int versionOfSecond) {
        older = versionOfSecond;
        nodes.add(new PaxosNode(TUNING, GENESIS, id(0), Envelope.PROTOCOL_VERSION, Recovered.nothing()));
        nodes.add(new PaxosNode(TUNING, GENESIS, id(1), older, Recovered.nothing()));
        run();
    }

    private void run() {
        for (int tick = 0; tick < 10 * TUNING.electionTicks(); tick++) {
            arrivals.add(new Arrival(0, new Input.Tick()));
            arrivals.add(new Arrival(1, new Input.Tick()));
            while (!arrivals.isEmpty()) {
                Arrival next = arrivals.remove();
                nodes.get(next.node()).step(next.input()).forEach(effect -> execute(next.node(), effect));
            }
        }
    }

    private void execute(int node, Effect effect) {
        if (effect instanceof Effect.Send(Envelope sent)) {
            deliver(sent);
        } else if (effect instanceof Effect.Persist write) {
            write.sendAfterSync().forEach(this::deliver);
            arrivals.add(new Arrival(node, new Input.Persisted(write.id(), 1)));
        } else if (effect instanceof Effect.ConfigurationChanged changed && node == 0) {
            levels.add(changed.latest().featureLevel());
        }
    }

    /** A stream between two members uses the newest version that both support. */
    private void deliver(Envelope sent) {
        Envelope received = new Envelope(CLUSTER, sent.from(), sent.to(), older, sent.message());
        arrivals.add(new Arrival((int) sent.to().value() - 1, new Input.Received(received)));
    }

    static List<Integer> automaticAndNewest() {
        return List.of(Envelope.AUTOMATIC_LEVEL, Envelope.PROTOCOL_VERSION);
    }

    static List<Integer> withoutAndWithDemotion() {
        return List.of(Member.DEMOTION_LEVEL - 1, Member.DEMOTION_LEVEL);
    }
}
