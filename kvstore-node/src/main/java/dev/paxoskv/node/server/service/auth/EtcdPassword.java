package dev.paxoskv.node.server.service.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.BCrypt.Version;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.util.regex.Pattern;

/** Checks passwords that etcd has hashed with bcrypt. New passwords have another hash: see {@link Passwords}. */
public final class EtcdPassword {
    /** The format of bcrypt hashes. A cost above 16 is rejected: one login would take a minute or more. */
    private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-6])\\$[./A-Za-z0-9]{53}");

    /** Like etcd, it ignores what follows the first 72 bytes of a password. */
    private static final BCrypt.Verifyer VERIFIER =
            BCrypt.verifyer(Version.VERSION_2A, LongPasswordStrategies.truncate(Version.VERSION_2A));

    private EtcdPassword() {}

    public static boolean isHash(byte[] hash) {
        return HASH.matcher(new String(hash, US_ASCII)).matches();
    }

    /** Whether a password has this {@linkplain #isHash hash}. */
    static boolean matches(String password, byte[] hash) {
        return VERIFIER.verify(password.getBytes(UTF_8), hash).verified;
    }
}
