package dev.paxoskv.node.tools.backup.encryption;

import org.jspecify.annotations.Nullable;

/**
 * Whether a backup is encrypted.
 *
 * @param keyId null if it is not, or if another program has encrypted it
 */
public record Encryption(boolean encrypted, @Nullable String keyId) {
    static final Encryption NONE = new Encryption(false, null);

    /** Describes what is written with these keys. */
    public static Encryption by(KeyRing keys) {
        return keys.isEmpty() ? NONE : new Encryption(true, keys.lastId());
    }

    public String text() {
        if (!encrypted) {
            return "not encrypted";
        }
        return keyId == null ? "encrypted" : "encrypted with key " + keyId;
    }
}
