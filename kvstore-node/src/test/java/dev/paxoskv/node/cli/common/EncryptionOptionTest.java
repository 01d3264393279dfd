package dev.paxoskv.node.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** A misspelled variable must not turn encryption off silently. */
class EncryptionOptionTest {
    @Test
    void findsOnlyMisspelledVariables() {
        Set<String> misspelled =
                Set.of("PAXOSKV_ENCRYPTION_KEYFILE", "PAXOSKV_ENCRYPTION_KEY", "PAXOSKV_ENCYRPTION_KEY_FILE");
        Set<String> others =
                Set.of("PAXOSKV_ENCRYPTION_KEY_FILE", "PAXOSKV_KEY", "PAXOSKV_TOKEN_FILE", "PAXOSKV_ENDPOINTS");

        assertThat(EncryptionOption.similarVariables(misspelled)).hasSameElementsAs(misspelled);
        assertThat(EncryptionOption.similarVariables(others)).isEmpty();
    }
}
