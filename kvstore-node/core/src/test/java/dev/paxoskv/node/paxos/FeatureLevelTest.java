package dev.paxoskv.node.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Envelope;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the leader of a new cluster raises the feature level, on a network that delivers each message immediately. */
class FeatureLevelTest {
    private static final Tuning TUNING = Tuning.defaults();
    private static final ClusterId CLUSTER = new ClusterId(5);
    private static final int MEMBERS = 3;

    /** The version of a later release. */
    private static final int NEXT = Envelope.OLDEST_VERSION + 1;

    private static final Genesis GENESIS =
            new Genesis(CLUSTER, 256, new Configuration(1, List.of(member(0), member(1), member(2))));

    private final List<PaxosNode> nodes = new ArrayList<>();
    private final Queue<Arrival> arrivals = new ArrayDeque<>();

    /** The feature levels that the first member has seen. */
    private final List<Integer> levels = new ArrayList<>();

    /** The version of the second member, and of all streams. */
    private int older;

    private record Arrival(int node, Input input) {}

    private static MemberId id(int node) {
        return new MemberId(node + 1);
    }

    private static Member member(int node) {
        return new Member(id(node), "n" + node, Member.Role.VOTER, "p" + node, "h" + node, "g" + node);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void risesToTheNewestLevelOfAllMembers(int ahead) {
        start(Envelope.OLDEST_VERSION + ahead, MEMBERS);
        assertThat(levels)
                .startsWith(Configuration.BASE_LEVEL, Envelope.OLDEST_VERSION)
                .endsWith(older);
    }

    @Test
    void aMemberThatIsDownCountsAsTheOldestVersionThatCanConnect() {
        start(NEXT, MEMBERS - 1);
        assertThat(levels).containsExactly(Configuration.BASE_LEVEL, Envelope.OLDEST_VERSION);

        nodes.add(new PaxosNode(TUNING, GENESIS, id(MEMBERS - 1), NEXT, Recovered.nothing()));
        run();
        assertThat(levels.getLast()).isEqualTo(NEXT);
    }

    @Test
    void membersThatAreTooOldAreNoPartOfAQuorum() {
        start(Envelope.OLDEST_VERSION - 1, MEMBERS);
        assertThat(levels).containsExactly(Configuration.BASE_LEVEL);
        assertThat(nodes).allMatch(node -> node.status().chosenUpTo() == 0);
    }

    private void start(int versionOfSecond, int running) {
        older = versionOfSecond;
        for (int node = 0; node < running; node++) {
            nodes.add(new PaxosNode(TUNING, GENESIS, id(node), node == 1 ? older : NEXT, Recovered.nothing()));
        }
        run();
    }

    private void run() {
        for (int tick = 0; tick < 10 * TUNING.electionTicks(); tick++) {
            for (int node = 0; node < nodes.size(); node++) {
                arrivals.add(new Arrival(node, new Input.Tick()));
            }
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

    private void deliver(Envelope sent) {
        int to = (int) sent.to().value() - 1;
        if (to < nodes.size()) {
            Envelope received = new Envelope(CLUSTER, sent.from(), sent.to(), older, sent.message());
            arrivals.add(new Arrival(to, new Input.Received(received)));
        }
    }
}
