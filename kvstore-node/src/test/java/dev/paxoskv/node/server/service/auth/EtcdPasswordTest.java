package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hashes are from Go's package bcrypt, which etcd uses. */
class EtcdPasswordTest {

    @ParameterizedTest
    @CsvSource(delimiter = ' ', quoteCharacter = '"', textBlock = """
                    "" $2a$04$Vi5ERosa9mfuZw7DDSd2oO25OjMuWcba1G9vEuwuzXOxDwcran0JS
                    "secret" $2a$05$1fir.VaVXSqGTdF9TR2BzuQ83bHRTK/5EzNfOjXe6iFIZwrnC8sSG
                    "päss:wörd" $2a$06$5O85bqHdpAMkoSAi4mMFJuFYMhEoJf8UheIHmjmhCGTcfBwp0O1zC
                    "0123456789012345678901234567890123456789012345678901234567890123456789ab" $2a$04$IW5DVyPZeyTbJkpyT5vWveyRUtHH8GBnmnGlufMqrgatEUWM.hE/i
                    """)
    void thePasswordMatchesAndOthersDoNot(String password, String hash) {
        byte[] bytes = hash.getBytes(US_ASCII);
        assertThat(EtcdPassword.isHash(bytes)).isTrue();
        assertThat(EtcdPassword.matches(password, bytes)).isTrue();
        assertThat(EtcdPassword.matches("x" + password, bytes)).isFalse();
    }

    @Test
    void otherHashesAreNotRecognized() {
        String hash = "$2a$04$" + "a".repeat(53);
        assertThat(EtcdPassword.isHash(hash.getBytes(US_ASCII))).isTrue();
        for (String other : new String[] {
            "",
            hash + "a",
            hash.substring(1),
            hash.replace("$04$", "$17$"),
            hash.replace("$04$", "$03$"),
            hash.replace("2a", "2x")
        }) {
            assertThat(EtcdPassword.isHash(other.getBytes(US_ASCII))).isFalse();
        }
    }
}
