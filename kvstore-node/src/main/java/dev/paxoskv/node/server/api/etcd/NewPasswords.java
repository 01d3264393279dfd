package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.server.service.Users;
import io.grpc.Status;
import java.util.Base64;

/** Reads the hash of a password that a client has made itself. */
final class NewPasswords {
    private NewPasswords() {}

    /** As in etcd, no password is valid after a change without a password and a hash. */
    static byte[] hash(String encoded) {
        if (encoded.isEmpty()) {
            return Users.hashOfNoPassword();
        }
        try {
            byte[] hash = Base64.getDecoder().decode(encoded.replace("\r", "").replace("\n", ""));
            if (Users.isHashOfEtcd(hash)) {
                return hash;
            }
        } catch (IllegalArgumentException _) {
            // rejected below, like any other invalid hash
        }
        throw Status.INVALID_ARGUMENT
                .withDescription("invalid hashedPassword: expected a bcrypt hash with a cost of 4 to 16, in base64")
                .asRuntimeException();
    }
}
