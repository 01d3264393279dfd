package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus.Phase;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the deprecated field {@code done}. */
class RecoveryStatusTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource({"true, Completed", "false, Abandoned"})
    void readsStatusWithoutPhase(boolean done, Phase phase) throws IOException {
        String status = """
            {"survivor":"demo-1","oldClusterId":"a","newClusterId":"b","done":%s}""".formatted(done);
        assertThat(JSON.readValue(status, RecoveryStatus.class))
                .isEqualTo(RecoveryStatus.of(phase, "demo-1", "a", "b"));
    }

    @ParameterizedTest
    @CsvSource({"Comparing, false", "Converting, false", "Serving, false", "Completed, true", "Abandoned, false"})
    void isDoneOnlyWhenCompleted(Phase phase, boolean done) throws IOException {
        String status = """
            {"phase":"%s","oldClusterId":"a","newClusterId":"b"}""".formatted(phase);
        String written = JSON.writeValueAsString(JSON.readValue(status, RecoveryStatus.class));
        assertThat(written).contains("\"phase\":\"" + phase + "\"", "\"done\":" + done);
    }
}
