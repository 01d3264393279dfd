package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class KeyPairsTest {
    @ParameterizedTest
    @CsvSource({
        "RS256,RSA,2048,1",
        "ES256,EC,256,16",
        "ES384,EC,384,1",
        "ES512,EC,521,1",
        "EdDSA,EdDSA,255,1",
        "EdDSA,EdDSA,448,1"
    })
    void findsThePublicKey(String algorithm, String type, int bits, int keys, @TempDir Path directory)
            throws GeneralSecurityException, IOException {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance(type);
        pairs.initialize(bits);
        Path file = directory.resolve("key.pem");
        for (int i = 0; i < keys; i++) {
            KeyPair pair = pairs.generateKeyPair();
            String text = Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded());
            Files.writeString(file, "-----BEGIN PRIVATE KEY-----\n" + text + "\n-----END PRIVATE KEY-----\n");
            assertThat(TokenOptions.Keys.derive(algorithm, file).verifying()).isEqualTo(pair.getPublic());
        }
        assertThatThrownBy(() -> TokenOptions.Keys.derive(bits == 256 ? "ES384" : "ES256", file))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
