package dev.paxoskv.node.data.snapshot.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.BCrypt.Version;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.UserAddOptions;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Permission;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the users, the roles, and whether clients have to log in: the reverse of {@link EtcdUsers}.
 *
 * <p>etcd reads only hashes of bcrypt. A user with another hash gets an empty one, which no password matches. No user gets
 * etcd's option {@code no_password}, because etcd would then ignore a new password.
 */
final class ExportedUsers {
    /** The default of etcd. */
    private static final int BCRYPT_COST = 10;

    private static final Comparator<String> BYTE_ORDER =
            Comparator.comparing((String name) -> name.getBytes(UTF_8), Arrays::compareUnsigned);

    private final AuthState auth;
    private final byte @Nullable [] rootHash;

    /** Prepares the users. {@code rootPassword} replaces the password of root, unless it is null. */
    ExportedUsers(AuthState auth, @Nullable String rootPassword) {
        this.auth = auth;
        rootHash = rootPassword == null
                ? null
                : BCrypt.with(Version.VERSION_2A, LongPasswordStrategies.truncate(Version.VERSION_2A))
                        .hash(BCRYPT_COST, rootPassword.getBytes(UTF_8));
    }

    /** Returns the users that have a password, but will have none in etcd. */
    List<String> lostPasswords() {
        return auth.users().values().stream()
                .filter(user -> user.password().length > 0 && hash(user).length == 0)
                .map(User::name)
                .toList();
    }

    private byte[] hash(User user) {
        if (rootHash != null && user.name().equals(AuthState.ROOT)) {
            return rootHash;
        }
        return new String(user.password(), US_ASCII).startsWith("$2") ? user.password() : new byte[0];
    }

    void addSettings(BoltTree bucket) throws IOException {
        bucket.add("authEnabled".getBytes(US_ASCII), new byte[] {(byte) (auth.isEnabled() ? 1 : 0)});
        bucket.add(
                "authRevision".getBytes(US_ASCII),
                ByteBuffer.allocate(Long.BYTES).putLong(auth.revision()).array());
    }

    void addUsers(BoltTree bucket) throws IOException {
        for (User user : auth.users().values().stream()
                .sorted(Comparator.comparing(User::name, BYTE_ORDER))
                .toList()) {
            bucket.add(
                    user.name().getBytes(UTF_8),
                    dev.paxoskv.etcd.User.newBuilder()
                            .setName(ByteString.copyFromUtf8(user.name()))
                            .setPassword(ByteString.copyFrom(hash(user)))
                            .addAllRoles(sorted(user.roles()))
                            // etcd 3.5.0 to 3.5.7 panic when a user without options gets a password.
                            .setOptions(UserAddOptions.getDefaultInstance())
                            .build()
                            .toByteArray());
        }
    }

    /** etcd finds a role of a user by binary search. */
    private static List<String> sorted(Collection<String> roles) {
        return roles.stream().sorted(BYTE_ORDER).toList();
    }

    void addRoles(BoltTree bucket) throws IOException {
        for (Role role : auth.roles().values().stream()
                .sorted(Comparator.comparing(Role::name, BYTE_ORDER))
                .toList()) {
            dev.paxoskv.etcd.Role.Builder encoded =
                    dev.paxoskv.etcd.Role.newBuilder().setName(ByteString.copyFromUtf8(role.name()));
            role.permissions().forEach(permission -> encoded.addKeyPermission(encode(permission)));
            bucket.add(role.name().getBytes(UTF_8), encoded.build().toByteArray());
        }
    }

    private static dev.paxoskv.etcd.Permission encode(Permission permission) {
        dev.paxoskv.etcd.Permission.Type type = switch (permission.access()) {
            case READ -> dev.paxoskv.etcd.Permission.Type.READ;
            case WRITE -> dev.paxoskv.etcd.Permission.Type.WRITE;
            case READWRITE -> dev.paxoskv.etcd.Permission.Type.READWRITE;
        };
        return dev.paxoskv.etcd.Permission.newBuilder()
                .setPermType(type)
                .setKey(ByteString.copyFrom(permission.key()))
                .setRangeEnd(ByteString.copyFrom(permission.rangeEnd()))
                .build();
    }
}
