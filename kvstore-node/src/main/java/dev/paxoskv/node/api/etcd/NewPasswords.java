package dev.paxoskv.node.api.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.paxoskv.node.api.auth.Authenticator;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Turns the password of a request into the hash to store. A request has a password, or a hash of it. */
final class NewPasswords {
    /** The numbers of the field {@code hashedPassword}, which jetcd's classes lack. */
    private static final int HASH_OF_ADD = 4;

    private static final int HASH_OF_CHANGE = 3;

    private final Authenticator authenticator;

    NewPasswords(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    /** As in etcd, a new user may have the empty password. */
    CompletableFuture<byte[]> of(AuthUserAddRequest request) {
        ByteString hash = field(request, HASH_OF_ADD);
        return request.getPassword().isEmpty() && !hash.isEmpty()
                ? given(hash)
                : authenticator.hash(request.getPassword());
    }

    /** As in etcd, no password is valid after a change without a password and a hash. */
    CompletableFuture<byte[]> of(AuthUserChangePasswordRequest request) {
        if (!request.getPassword().isEmpty()) {
            return authenticator.hash(request.getPassword());
        }
        ByteString hash = field(request, HASH_OF_CHANGE);
        return hash.isEmpty() ? CompletableFuture.completedFuture(Authenticator.hashOfNoPassword()) : given(hash);
    }

    private static ByteString field(Message request, int number) {
        List<ByteString> values = request.getUnknownFields().getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static CompletableFuture<byte[]> given(ByteString encoded) {
        byte[] hash;
        try {
            hash = Base64.getDecoder().decode(encoded.toByteArray());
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
