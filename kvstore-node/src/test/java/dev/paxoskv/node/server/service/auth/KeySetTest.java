package dev.paxoskv.node.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;

/** {@link IssuedTokensTest} has more forgeries, but needs slow RSA keys and a server. */
class KeySetTest {
    @Test
    void acceptsOnlyWhatItsKeyHasSigned() throws JoseException, IOException {
        PublicJsonWebKey issuer = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        KeySet keys = KeySet.of(Map.of("keys", List.of(issuer.toParams(OutputControlLevel.PUBLIC_ONLY))));
        String genuine = token("alice", issuer);
        String ofOtherKey = token("root", EcJwkGenerator.generateJwk(EllipticCurves.P256));
        String altered =
                ofOtherKey.substring(0, ofOtherKey.lastIndexOf('.')) + genuine.substring(genuine.lastIndexOf('.'));

        assertThat(keys.verifies("", genuine)).isTrue();
        assertThat(keys.verifies("", ofOtherKey)).isFalse();
        assertThat(keys.verifies("", altered)).isFalse();
    }

    private static String token(String user, PublicJsonWebKey key) throws JoseException {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue("ES256");
        signature.setPayload("{\"sub\":\"" + user + "\"}");
        signature.setKey(key.getPrivateKey());
        return signature.getCompactSerialization();
    }
}
