package dev.paxoskv.operator.act;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.plan.Action;
import dev.paxoskv.operator.plan.Setbacks;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttemptsTest {

    private static final Instant NOW = Instant.EPOCH;
    private static final Action STOP = new Action.StopMember(4, "pod", true);

    private final Attempts attempts = new Attempts(Duration.ofMinutes(5));
    private final PaxosKVCluster cluster = cluster("a", "2Gi");

    private static PaxosKVCluster cluster(String uid, String size) {
        return Serialization.unmarshal(
                "metadata: {uid: " + uid + "}\nspec: {storage: {size: " + size + "}}", PaxosKVCluster.class);
    }

    @Test
    void rejectionHoldsForOneClaimAndSizeUntilTheRetry() {
        attempts.record(cluster, new Action.GrowClaim(0, "first", 2), Outcome.rejected("no"), NOW);
        attempts.record(cluster, new Action.GrowClaim(1, "second", 2), Outcome.done(), NOW);
        assertThat(attempts.setbacks(cluster, NOW).growth()).isEqualTo(Map.of(0, "no"));
        assertThat(attempts.setbacks(cluster("a", "3Gi"), NOW)).isEqualTo(Setbacks.NONE);
        assertThat(attempts.setbacks(cluster("b", "2Gi"), NOW)).isEqualTo(Setbacks.NONE);
        assertThat(attempts.setbacks(cluster, NOW.plusSeconds(301))).isEqualTo(Setbacks.NONE);
    }

    @Test
    void eachMemberGetsALimitedNumberOfStops() {
        for (int stop = 0; stop < Attempts.MOST_STOPS; stop++) {
            assertThat(attempts.setbacks(cluster, NOW).stopsFailed()).isFalse();
            attempts.record(cluster, STOP, Outcome.done(), NOW);
        }
        assertThat(attempts.setbacks(cluster, NOW).stopsFailed()).isTrue();
        attempts.record(cluster, new Action.Remove(1, 4, "member", ""), Outcome.done(), NOW);
        assertThat(attempts.setbacks(cluster, NOW).stopsFailed()).isFalse();
    }

    @Test
    void budgetDelaysARemovalOnlyUntilTheLimit() {
        for (int stop = 0; stop < Attempts.MOST_STOPS; stop++) {
            attempts.record(cluster, STOP, Outcome.BUDGET_IN_USE, NOW.plusSeconds(stop));
        }
        Instant limit = NOW.plus(Attempts.STOP_LIMIT);
        assertThat(attempts.setbacks(cluster, limit).stopsFailed()).isFalse();
        assertThat(attempts.setbacks(cluster, limit.plusSeconds(1)).stopsFailed())
                .isTrue();
    }
}
