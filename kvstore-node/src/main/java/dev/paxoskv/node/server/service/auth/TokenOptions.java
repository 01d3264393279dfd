package dev.paxoskv.node.server.service.auth;

import dev.paxoskv.client.internal.tls.Pem;
import dev.paxoskv.client.internal.tls.TlsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The tokens that a node issues for a login.
 *
 * @param life how long a token is valid
 * @param keys those of JSON Web Tokens; null if each node signs with a key of its own
 * @param requiredLogin whether only the certificate of the user root is served until authentication is enabled
 * @param rootPasswordFile the file of the {@link RootPassword}; null if administrators manage that user
 */
public record TokenOptions(
        Duration life,
        @Nullable Keys keys,
        RequiredLogin requiredLogin,
        @Nullable Path rootPasswordFile) {
    public static final TokenOptions DEFAULT = new TokenOptions(Tokens.LIFE, null, RequiredLogin.NO, null);

    /**
     * Checks the life.
     *
     * @throws IllegalArgumentException if it is less than a second
     */
    public TokenOptions {
        if (life.toSeconds() < 1) {
            throw new IllegalArgumentException("paxoskv.login.ttl must be at least 1s");
        }
    }

    /**
     * A key pair that all members share.
     *
     * @param algorithm its name in RFC 7518, such as {@code RS256}
     * @param signing null if only another program issues tokens
     */
    public record Keys(
            String algorithm, PublicKey verifying, @Nullable PrivateKey signing) {

        /**
         * Reads PEM files.
         *
         * @throws IllegalArgumentException if they cannot be read, or do not fit each other or the algorithm
         */
        public static Keys read(String algorithm, Path publicKey, @Nullable Path privateKey) {
            try {
                PublicKey verifying = Pem.publicKey(publicKey);
                Keys keys = new Keys(algorithm, verifying, privateKey == null ? null : Pem.key(privateKey, verifying));
                SharedKeyTokens.check(keys);
                return keys;
            } catch (TlsException unusable) {
                throw new IllegalArgumentException(
                        "cannot use the keys for tokens: " + unusable.getMessage(), unusable);
            }
        }

        /** The same for a private key alone, from which the public key follows. */
        public static Keys derive(String algorithm, Path privateKey) {
            SharedKeyTokens.checkAlgorithm(algorithm);
            try {
                KeyPair pair = KeyPairs.read(algorithm, privateKey);
                Keys keys = new Keys(algorithm, pair.getPublic(), pair.getPrivate());
                SharedKeyTokens.check(keys);
                return keys;
            } catch (TlsException | GeneralSecurityException unusable) {
                throw new IllegalArgumentException(
                        "cannot use the key for tokens with " + algorithm + ": " + unusable.getMessage(), unusable);
            }
        }

        /** Omits the keys, whose text can contain the secret. */
        @Override
        public String toString() {
            return algorithm;
        }
    }
}
