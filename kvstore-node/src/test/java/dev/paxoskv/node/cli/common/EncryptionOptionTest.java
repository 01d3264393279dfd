package dev.paxoskv.node.cli.common;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty or misspelled variable must not turn encryption off. */
class EncryptionOptionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PAXOSKV_ENCRYPTION_KEY_FILE",
                "PAXOSKV_ENCRYPTION_KEYFILE",
                "PAXOSKV_ENCRYPTION_KEY",
                "PAXOSKV_ENCYRPTION_KEY_FILE",
                "paxoskv_encryption_key_file"
            })
    void aVariableThatGivesNoKeyStopsAWriter(String name) {
        assertThatThrownBy(() -> EncryptionOption.requireNoRequest(Set.of(name)))
                .hasMessageContaining("unset " + name + " to write without encryption");
    }

    @Test
    void otherVariablesDoNot() {
        Set<String> others = Set.of(
                "PAXOSKV_KEY",
                "PAXOSKV_TOKEN_FILE",
                "PAXOSKV_ENDPOINTS",
                "PAXOSKV_ENCRYPTED_PORT",
                "PAXOSKV_ENCRYPTED_PORT_4000_TCP_ADDR",
                "PAXOSKV_ENCRYPTED_SERVICE_HOST",
                "PAXOSKV_ENCRYPTED_SERVICE_PORT_HTTP");

        assertThatCode(() -> EncryptionOption.requireNoRequest(others)).doesNotThrowAnyException();
    }
}
