package dev.paxoskv.node.server.service.auth;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.Use;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/** The public keys of an issuer. Immutable; any thread may use it. */
final class KeySet {
    static final KeySet EMPTY = new KeySet(List.of());

    private static final int MAX_KEYS = 100;

    /** Those of key pairs: with a shared secret, each node that verifies tokens could also issue them. */
    private static final AlgorithmConstraints ALGORITHMS = new AlgorithmConstraints(
            ConstraintType.PERMIT,
            AlgorithmIdentifiers.RSA_USING_SHA256,
            AlgorithmIdentifiers.RSA_USING_SHA384,
            AlgorithmIdentifiers.RSA_USING_SHA512,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
            AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
            AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
            AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512,
            AlgorithmIdentifiers.EDDSA);

    private final List<PublicJsonWebKey> keys;

    private KeySet(List<PublicJsonWebKey> keys) {
        this.keys = keys;
    }

    /**
     * Reads a key set. Ignores keys that are not for signatures.
     *
     * @throws IOException if it has no key that can be used
     */
    static KeySet of(Map<String, Object> json) throws IOException {
        if (!(json.get("keys") instanceof List<?> all) || all.size() > MAX_KEYS) {
            throw new IOException("the key set must have a list \"keys\" with at most " + MAX_KEYS + " keys");
        }
        List<PublicJsonWebKey> keys = new ArrayList<>();
        for (Object each : all) {
            if (each instanceof Map<?, ?> key) {
                add(key, keys);
            }
        }
        if (keys.isEmpty()) {
            throw new IOException("the key set has no RSA, EC or Ed25519 key that can be used");
        }
        return new KeySet(List.copyOf(keys));
    }

    private static void add(Map<?, ?> json, List<PublicJsonWebKey> keys) {
        Map<String, Object> fields = new HashMap<>();
        json.forEach((name, value) -> fields.put(String.valueOf(name), value));
        fields.remove("x5c"); // certificates expire earlier than keys
        try {
            PublicJsonWebKey key = PublicJsonWebKey.Factory.newPublicJwk(fields);
            if (key.getUse() == null || key.getUse().equals(Use.SIGNATURE)) {
                keys.add(key);
            }
        } catch (JoseException | RuntimeException unsupported) {
            // the issuer may have other keys
        }
    }

    boolean has(String id) {
        return keys.stream().anyMatch(key -> id.equals(key.getKeyId()));
    }

    /**
     * Whether the signature of a token is valid.
     *
     * @param id the id of the key; empty to try all keys
     */
    boolean verifies(String id, String token) {
        return keys.stream().anyMatch(key -> (id.isEmpty() || id.equals(key.getKeyId())) && verifies(key, token));
    }

    /** The type of the key decides which algorithms the token may name. */
    private static boolean verifies(PublicJsonWebKey key, String token) {
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setAlgorithmConstraints(ALGORITHMS);
            signature.setCompactSerialization(token);
            signature.setKey(key.getPublicKey());
            String algorithm = key.getAlgorithm();
            return (algorithm == null || algorithm.equals(signature.getAlgorithmHeaderValue()))
                    && signature.verifySignature();
        } catch (JoseException malformed) {
            return false;
        }
    }
}
