package dev.paxoskv.node.server.service.auth;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Hashes passwords with PBKDF2, which is slow on purpose. It also checks passwords that etcd has hashed with bcrypt, because a
 * restored snapshot of etcd has such users. Calls block.
 *
 * <p>The JDK's PBKDF2 is used as it is. Cloning the hash state of the padded key would save only about a tenth of the
 * time, and would let each wrong password create much more garbage.
 */
final class Passwords {
    /** The number of iterations that OWASP recommends for PBKDF2 with HMAC-SHA-512. */
    static final int ITERATIONS = 210_000;

    private static final String ALGORITHM = "PBKDF2WithHmacSHA512";
    private static final byte FORMAT = 1;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final int iterations;

    Passwords(int iterations) {
        this.iterations = iterations;
    }

    /** The hash of a new password: a format number, the iterations, the salt, and the hash itself. */
    byte[] hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return ByteBuffer.allocate(1 + Integer.BYTES + SALT_BYTES + HASH_BYTES)
                .put(FORMAT)
                .putInt(iterations)
                .put(salt)
                .put(derive(password, salt, iterations))
                .array();
    }

    /** Whether a password has this hash. An empty hash has no password, and takes as long. */
    boolean matches(String password, byte[] hash) {
        if (EtcdPassword.isHash(hash)) {
            return EtcdPassword.matches(password, hash);
        }
        byte[] salt = new byte[SALT_BYTES];
        byte[] expected = new byte[HASH_BYTES];
        int rounds = iterations;
        boolean known = isHash(hash);
        if (known) {
            ByteBuffer stored = ByteBuffer.wrap(hash, 1, hash.length - 1);
            rounds = stored.getInt();
            stored.get(salt).get(expected);
        }
        return MessageDigest.isEqual(derive(password, salt, rounds), expected) && known;
    }

    /** Whether these bytes have the format of {@link #hash}. */
    static boolean isHash(byte[] hash) {
        return hash.length == 1 + Integer.BYTES + SALT_BYTES + HASH_BYTES && hash[0] == FORMAT;
    }

    private static byte[] derive(String password, byte[] salt, int rounds) {
        PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BYTES * Byte.SIZE);
        try {
            return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(key).getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java does not support " + ALGORITHM, e);
        } finally {
            key.clearPassword();
        }
    }
}
