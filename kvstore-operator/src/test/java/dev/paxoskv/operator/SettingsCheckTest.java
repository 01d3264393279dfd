package dev.paxoskv.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsCheckTest {

    @ParameterizedTest
    @CsvSource({
        "PAXOSKV_OPERATOR_AUTHORITY_OVERLAP, 24h",
        "PAXOSKV_OPERATOR_AUTHORITY_OVERLAP, 0",
        "PAXOSKV_OPERATOR_IDENTITY, 7",
        "PAXOSKV_OPERATOR_HOME, /opt/operator",
        "PAXOSKV_OPERATOR_SERVICE_HOST, 10.0.0.1",
        "PAXOSKV_OPERATOR_METRICS_PORT_8080_TCP_ADDR, 10.0.0.1",
        "PAXOSKV_DATA, /data"
    })
    void acceptsSettingsAndTheVariablesOfOthers(String name, String value) {
        assertThat(SettingsCheck.check(Map.of(name, value))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "IMAGES, IMAGE",
        "QUITE_INTERVAL, QUIET_INTERVAL",
        "NODETIMEOUT, NODE_TIMEOUT",
        "IMA, IMAGE",
        "NOD_TIMOUT, NODE_TIMEOUT"
    })
    void refusesANearMiss(String typed, String intended) {
        assertThatThrownBy(() -> SettingsCheck.check(Map.of("PAXOSKV_OPERATOR_" + typed, "5s")))
                .hasMessageEndingWith("did you mean PAXOSKV_OPERATOR_" + intended + "?");
    }

    @Test
    void warnsOfOtherUnknownNames() {
        assertThat(SettingsCheck.check(Map.of("PAXOSKV_OPERATOR_COLOR", "blue")))
                .containsExactly("PAXOSKV_OPERATOR_COLOR is not a setting, and is ignored");
    }

    @Test
    void refusesADurationWithoutAUnit() {
        assertThatThrownBy(() -> SettingsCheck.check(Map.of("PAXOSKV_OPERATOR_AUTHORITY_OVERLAP", "24")))
                .hasMessageContainingAll("PAXOSKV_OPERATOR_AUTHORITY_OVERLAP has no unit", "24h");
    }
}
