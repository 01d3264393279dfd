package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus.Phase;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the statuses that earlier operators have stored. */
class RecoveryStatusTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        phase: Serving, done: false  | Serving
        phase: Completed, done: true | Completed
        done: false                  | Abandoned
        """)
    void readsAStoredStatus(String fields, Phase phase) {
        PaxosKVCluster cluster = Serialization.unmarshal(
                "---\nstatus: {recovery: {survivor: demo-1, oldClusterId: a, newClusterId: b, " + fields + "}}",
                PaxosKVCluster.class);

        assertThat(cluster.problem()).isEmpty();
        assertThat(cluster.getStatus().recovery()).isEqualTo(new RecoveryStatus(phase, "demo-1", "a", "b"));
    }
}
