package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserChangePasswordRequest;
import dev.paxoskv.node.api.auth.Authenticator;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/** Turns the password of a request into the hash to store. A request has a password, or a hash of it. */
final class NewPasswords {

    private final Authenticator authenticator;

    NewPasswords(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    /** As in etcd, a new user may have the empty password. */
    CompletableFuture<byte[]> of(AuthUserAddRequest request) {
        String hash = request.getHashedPassword();
        return request.getPassword().isEmpty() && !hash.isEmpty()
                ? given(hash)
                : authenticator.hash(request.getPassword());
    }

    /** As in etcd, no password is valid after a change without a password and a hash. */
    CompletableFuture<byte[]> of(AuthUserChangePasswordRequest request) {
        if (!request.getPassword().isEmpty()) {
            return authenticator.hash(request.getPassword());
        }
        String hash = request.getHashedPassword();
        return hash.isEmpty() ? CompletableFuture.completedFuture(Authenticator.hashOfNoPassword()) : given(hash);
    }

    private static CompletableFuture<byte[]> given(String encoded) {
        byte[] hash;
        try {
            hash = Base64.getDecoder().decode(encoded);
        } catch (IllegalArgumentException _) {
            throw invalidHash();
        }
        if (!Authenticator.isHashOfEtcd(hash)) {
            throw invalidHash();
        }
        return CompletableFuture.completedFuture(hash);
    }

    private static StatusRuntimeException invalidHash() {
        return Status.INVALID_ARGUMENT
                .withDescription("invalid hashedPassword: expected a bcrypt hash with a cost of 4 to 16, in base64")
                .asRuntimeException();
    }
}
