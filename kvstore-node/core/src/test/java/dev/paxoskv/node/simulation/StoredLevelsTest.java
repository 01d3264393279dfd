package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Change;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters that start from a stored feature level while members are down. */
class StoredLevelsTest {
    private static final int ALPHA = 256;
    private static final long LONG = 10L * Tuning.defaults().electionTicks();

    static List<Integer> levels() {
        return Plan.STORED_LEVELS;
    }

    @ParameterizedTest
    @MethodSource("levels")
    void aQuorumRaisesTheLevelAndTheAbsentMemberFollows(int stored) {
        ScriptedCluster cluster = ScriptedCluster.atLevel(3, ALPHA, stored, 1);
        cluster.crash(1);
        cluster.crash(2);
        cluster.run(LONG);
        assertThat(level(cluster, 0)).isEqualTo(stored);

        cluster.restart(1);
        cluster.run(LONG);
        assertThat(level(cluster, 0)).isEqualTo(Envelope.PROTOCOL_VERSION);
        assertThat(cluster.status(0).latest().epoch()).isEqualTo(2);

        cluster.change("demotion", 0, new Change.Demote(cluster.member(2).id()));
        cluster.put("write", 1, "key", "value");
        cluster.run(LONG);
        assertThat(cluster.outcome("demotion")).isEqualTo("done");

        cluster.restart(2);
        cluster.run(LONG);
        assertThat(level(cluster, 2)).isEqualTo(Envelope.PROTOCOL_VERSION);
        assertThat(cluster.value(2, "key")).isEqualTo("value");
        cluster.finish();
    }

    private static int level(ScriptedCluster cluster, int node) {
        return cluster.status(node).latest().featureLevel();
    }
}
