package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.server.service.auth.InvalidTokenException.quote;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.paxoskv.node.server.service.auth.TokenOptions.Keys;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Principal;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jws.JsonWebSignatureAlgorithm;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * Login tokens in the format of etcd's JSON Web Tokens, with the claims {@code username}, {@code revision} and {@code exp}.
 * Each holder of the private key can issue them. A use does not extend a token. Any thread may call.
 */
final class SharedKeyTokens {
    private static final int MAX_TOKEN = 8192;
    private static final int MAX_VERIFIED_CHARACTERS = 4 << 20;

    /** Only nodes add this claim, so that a member which has not yet applied a new password accepts the token. */
    private static final String CREDENTIAL = "paxoskv_credential";

    private final Keys keys;
    private final Duration life;
    private final LongSupplier millis;

    /** The claims of tokens with a valid signature, because verifying takes longer than most requests. */
    private final Cache<String, Map<String, Object>> verified = CacheBuilder.newBuilder()
            .maximumWeight(MAX_VERIFIED_CHARACTERS)
            .<String, Map<String, Object>>weigher((token, _) -> token.length())
            .build();

    SharedKeyTokens(Keys keys, Duration life, LongSupplier millis) {
        this.keys = keys;
        this.life = life;
        this.millis = millis;
    }

    static void checkAlgorithm(String name) {
        if (!name.matches("[RPE]S(256|384|512)|EdDSA")) {
            throw new IllegalArgumentException(
                    "the algorithm for tokens must be one for key pairs, such as RS256, PS256,"
                            + " ES256 or EdDSA, got \"" + name + "\"");
        }
    }

    /** Throws an {@link IllegalArgumentException} unless the keys fit each other and their algorithm. */
    static void check(Keys keys) {
        checkAlgorithm(keys.algorithm());
        try {
            JsonWebSignatureAlgorithm algorithm = signature(keys).getAlgorithm();
            String type =
                    PublicJsonWebKey.Factory.newPublicJwk(keys.verifying()).getKeyType();
            if (!type.equals(algorithm.getKeyType())) {
                throw new JoseException("they have the type " + type);
            }
            algorithm.validateVerificationKey(keys.verifying());
            if (keys.signing() != null && claimsOf(sign(Map.of(), keys), keys) == null) {
                throw new IllegalArgumentException("the private key for tokens does not match the public key");
            }
        } catch (JoseException unfit) {
            throw new IllegalArgumentException(
                    "the keys for tokens do not fit " + keys.algorithm() + ": " + unfit.getMessage(), unfit);
        }
    }

    /** Returns a new token. Throws a {@link DeniedException} without a private key. */
    String issue(Principal principal, AuthState auth) {
        if (keys.signing() == null) {
            throw new DeniedException(ErrorCode.LOGIN_FAILED);
        }
        long expiry = Math.ceilDiv(millis.getAsLong() + life.toMillis(), 1000);
        Map<String, Object> claims = Map.ofEntries(
                Map.entry("username", principal.user()),
                Map.entry("revision", auth.revision()),
                Map.entry("exp", expiry),
                Map.entry(CREDENTIAL, principal.credential()));
        try {
            return sign(claims, keys);
        } catch (JoseException impossible) {
            throw new IllegalStateException("cannot sign with a key that was checked", impossible);
        }
    }

    /** Whether {@link #verify} has just found the signature of the shared key. */
    boolean wasVerified(String token) {
        return verified.getIfPresent(token) != null;
    }

    /** Returns the principal of a token. A password that is newer than the token ends it. */
    Principal verify(String token, AuthState auth) throws InvalidTokenException {
        Map<String, Object> claims = claims(token);
        if (claims == null) {
            throw new InvalidTokenException("it is not signed with the shared key and " + keys.algorithm());
        }
        if (!(claims.get("username") instanceof String name) || name.isEmpty()) {
            throw new InvalidTokenException("its claim username has no user name");
        }
        Validity.of(claims).require(name, millis.getAsLong(), 0);
        if (claims.get(CREDENTIAL) instanceof Long credential) {
            return new Principal(name, credential);
        }
        User user = auth.user(name);
        if (user == null) {
            throw InvalidTokenException.unknown(name);
        }
        if (!(claims.get("revision") instanceof Number known) || known.longValue() < user.credential()) {
            throw new InvalidTokenException("its claim revision is %s, but the password of %s has revision %d"
                    .formatted(quote(claims.get("revision")), quote(name), user.credential()));
        }
        return new Principal(name, user.credential());
    }

    private @Nullable Map<String, Object> claims(String token) {
        Map<String, Object> claims = verified.getIfPresent(token);
        if (claims == null && token.length() <= MAX_TOKEN) {
            claims = claimsOf(token, keys);
            if (claims != null) {
                verified.put(token, claims);
            }
        }
        return claims;
    }

    private static @Nullable Map<String, Object> claimsOf(String token, Keys keys) {
        try {
            JsonWebSignature signature = signature(keys);
            signature.setCompactSerialization(token);
            signature.setKey(keys.verifying());
            return signature.verifySignature() ? JsonUtil.parseJson(signature.getPayload()) : null;
        } catch (JoseException | RuntimeException malformed) {
            return null;
        }
    }

    private static String sign(Map<String, Object> claims, Keys keys) throws JoseException {
        JsonWebSignature signature = signature(keys);
        signature.setPayload(JsonUtil.toJson(claims));
        signature.setKey(keys.signing());
        return signature.getCompactSerialization();
    }

    private static JsonWebSignature signature(Keys keys) {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmConstraints(new AlgorithmConstraints(ConstraintType.PERMIT, keys.algorithm()));
        signature.setAlgorithmHeaderValue(keys.algorithm());
        return signature;
    }
}
