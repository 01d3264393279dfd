package dev.paxoskv.node.api.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnparsedTxnTest {
    @ParameterizedTest
    @CsvSource({"put, a, true", "get, put, false", "delete, a\\\"put\\\":, false"})
    void findsPutsButNotKeysThatLookLikeOne(String operation, String key, boolean found) {
        String body = "{\"success\": [{\"%s\" : {\"key\": \"%s\"}}]}".formatted(operation, key);

        assertThat(TxnJson.hasPut(body.getBytes(UTF_8))).isEqualTo(found);
    }
}
