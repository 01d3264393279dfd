package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Principal;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Login tokens. A node signs them with a key pair that it never stores. All members know the public key from the log, so each node
 * accepts the tokens of all nodes. Any thread may call.
 *
 * <p>A token is the user, the credential, the expiry and the signature, in base64. Each use extends its life, because some
 * client libraries log in only once. Members report these uses to each other. An expired token is accepted only
 * if such a use is known, also after a restart.
 */
final class Tokens {
    static final Duration LIFE = Duration.ofMinutes(5);

    private static final String ALGORITHM = "Ed25519";
    private static final int SIGNATURE_BYTES = 64;
    private static final int FIXED_BYTES = 3 * Long.BYTES;
    private static final int MAX_TOKEN = 8192;
    private static final int MAX_VERIFIED = 10_000;

    /** Each member reports its uses more often than this. */
    private static final Duration RECENT = Duration.ofMinutes(1);

    /** Half of the keys that the state keeps. */
    private static final int SAFE_KEYS = 16;

    private final LongSupplier millis;
    private final Duration life;
    private final int capacity;
    private final RemoteUses elsewhere;

    /** Null until a client logs in: creating keys would delay the start of each node. */
    private volatile @Nullable KeyPair keys;

    /** The tokens that this node has seen. Verifying a signature takes longer than most requests. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    /** Tokens that expire by this clock. */
    Tokens(LongSupplier millis, Duration life) {
        this(millis, life, MAX_VERIFIED);
    }

    /** The same with another number of tokens to remember. */
    Tokens(LongSupplier millis, Duration life, int capacity) {
        this.life = life;
        this.capacity = capacity;
        this.millis = millis;
        elsewhere = new RemoteUses(5 * capacity);
    }

    /** {@code used} is the time of the last accepted use at this node. */
    private record Verified(Principal principal, long key, long digest, AtomicLong expiry, AtomicLong used) {}

    private synchronized KeyPair keys() {
        KeyPair created = keys;
        if (created == null) {
            created = newKeys();
            keys = created;
        }
        return created;
    }

    private static KeyPair newKeys() {
        try {
            return KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this Java does not support " + ALGORITHM, cause);
    }

    /** The key that other nodes verify the tokens with. The first call takes long. */
    byte[] publicKey() {
        return keys().getPublic().getEncoded();
    }

    /** Whether the other nodes know the key. Does not create it. */
    boolean isKnown(AuthState auth) {
        KeyPair created = keys;
        if (created == null) {
            return false;
        }
        byte[] own = created.getPublic().getEncoded();
        return auth.tokenKeys().stream().anyMatch(key -> Arrays.equals(key, own));
    }

    String issue(Principal principal) {
        byte[] user = principal.user().getBytes(UTF_8);
        byte[] content = ByteBuffer.allocate(FIXED_BYTES + user.length)
                .putLong(idOf(publicKey()))
                .putLong(millis.getAsLong() + life.toMillis())
                .putLong(principal.credential())
                .put(user)
                .array();
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(keys().getPrivate());
            signature.update(content);
            byte[] token = ByteBuffer.allocate(content.length + SIGNATURE_BYTES)
                    .put(content)
                    .put(signature.sign())
                    .array();
            return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    /** Returns the principal of a token. */
    Principal verify(String token, AuthState auth) throws InvalidTokenException {
        Verified known = verified.get(token);
        if (known == null) {
            known = read(token, auth);
            if (verified.size() >= capacity) {
                forgetTheOlderHalf();
            }
            verified.put(token, known);
        }
        long now = millis.getAsLong();
        long expiry = known.expiry().get();
        if (expiry < now && !elsewhere.isValid(known.digest(), now)) {
            throw InvalidTokenException.expired(known.principal().user(), Duration.ofMillis(now - expiry));
        }
        if (known.used().get() != now) {
            known.used().set(now);
            known.expiry().set(Math.max(expiry, now + life.toMillis()));
        }
        return known.principal();
    }

    private Stream<Verified> recent() {
        long since = millis.getAsLong() - Math.min(RECENT.toMillis(), life.toMillis());
        return verified.values().stream().filter(known -> known.used().get() >= since);
    }

    /** The digests of the tokens that were just used at this node. */
    List<Long> recentlyUsed() {
        return recent().map(Verified::digest).toList();
    }

    /** Extends the tokens with these digests. */
    void usedElsewhere(List<Long> digests) {
        elsewhere.extend(digests, millis.getAsLong() + life.toMillis());
    }

    /** The digests of the tokens that a use at any member keeps valid, with their expiry. */
    Map<Long, Long> extensions() {
        Map<Long, Long> all = elsewhere.copy();
        verified.values()
                .forEach(known -> all.merge(known.digest(), known.used().get() + life.toMillis(), Math::max));
        long now = millis.getAsLong();
        all.values().removeIf(expiry -> expiry < now);
        return all;
    }

    /** Takes the extensions of an earlier process. Ignores an expiry that only damage or a wrong clock can explain. */
    void restore(Map<Long, Long> extensions) {
        long latest = millis.getAsLong() + life.plus(RECENT).toMillis();
        extensions.forEach((digest, expiry) -> {
            if (expiry <= latest) {
                elsewhere.extend(List.of(digest), expiry);
            }
        });
    }

    /** Returns a key of a token in use that the state will soon drop for the keys of restarted nodes. */
    Optional<byte[]> agingKey(AuthState auth) {
        List<byte[]> keys = auth.tokenKeys();
        if (keys.size() <= SAFE_KEYS) {
            return Optional.empty();
        }
        Set<Long> needed = recent().map(Verified::key).collect(Collectors.toCollection(HashSet::new));
        keys.subList(keys.size() - SAFE_KEYS, keys.size()).forEach(key -> needed.remove(idOf(key)));
        return keys.stream().filter(key -> needed.contains(idOf(key))).findFirst();
    }

    /** Keeps the tokens that were used last, because their own expiry may have passed. */
    private void forgetTheOlderHalf() {
        long[] expiries = verified.values().stream()
                .mapToLong(known -> known.expiry().get())
                .sorted()
                .toArray();
        if (expiries.length > 0) {
            long median = expiries[(expiries.length - 1) / 2];
            verified.values().removeIf(known -> known.expiry().get() <= median);
        }
    }

    /** Whether this is a token that cannot be verified, because the state lacks its key. */
    boolean lacksKey(String text, AuthState auth) {
        byte[] token = verified.containsKey(text) ? null : decode(text);
        if (token == null) {
            return false;
        }
        long key = ByteBuffer.wrap(token).getLong();
        return auth.tokenKeys().stream().noneMatch(known -> idOf(known) == key);
    }

    private static byte @Nullable [] decode(String text) {
        if (text.length() > MAX_TOKEN) {
            return null;
        }
        try {
            byte[] token = Base64.getUrlDecoder().decode(text);
            return token.length > FIXED_BYTES + SIGNATURE_BYTES ? token : null;
        } catch (IllegalArgumentException noBase64) {
            return null;
        }
    }

    private Verified read(String text, AuthState auth) throws InvalidTokenException {
        byte[] token = decode(text);
        if (token == null) {
            throw new InvalidTokenException("it has the format neither of a member's token nor of a JSON Web Token");
        }
        int length = token.length - SIGNATURE_BYTES;
        ByteBuffer content = ByteBuffer.wrap(token, 0, length);
        long key = content.getLong();
        long expiry = content.getLong();
        Principal principal =
                new Principal(new String(token, FIXED_BYTES, length - FIXED_BYTES, UTF_8), content.getLong());
        if (auth.tokenKeys().stream().noneMatch(known -> idOf(known) == key && isSignedWith(known, token, length))) {
            throw new InvalidTokenException(
                    "no key of this cluster has signed it; it is damaged, from another cluster, or older than the keys");
        }
        return new Verified(principal, key, digestOf(token), new AtomicLong(expiry), new AtomicLong(Long.MIN_VALUE));
    }

    private static long digestOf(byte[] token) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(token))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java supports SHA-256", e);
        }
    }

    /** The last bytes of a public key: enough to find it among a few. */
    private static long idOf(byte[] publicKey) {
        return publicKey.length < Long.BYTES
                ? 0
                : ByteBuffer.wrap(publicKey, publicKey.length - Long.BYTES, Long.BYTES)
                        .getLong();
    }

    private static boolean isSignedWith(byte[] publicKey, byte[] token, int length) {
        try {
            PublicKey key = KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(publicKey));
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(key);
            signature.update(token, 0, length);
            return signature.verify(token, length, SIGNATURE_BYTES);
        } catch (GeneralSecurityException noSignature) {
            return false;
        }
    }
}
