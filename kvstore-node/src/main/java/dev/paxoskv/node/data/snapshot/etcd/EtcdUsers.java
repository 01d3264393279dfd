package dev.paxoskv.node.data.snapshot.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.paxoskv.etcd.Role;
import dev.paxoskv.etcd.User;
import dev.paxoskv.node.statemachine.ImportedState;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the users, the roles, and whether clients have to log in. Passwords are hashes of bcrypt, and stay so. */
final class EtcdUsers {
    private final BoltFile file;
    private final ImportedState state;
    private long users;
    private long roles;
    private boolean loginRequired;

    EtcdUsers(BoltFile file, ImportedState state) {
        this.file = file;
        this.state = state;
    }

    void read() throws IOException {
        for (BoltCursor all = file.bucket("authRoles"); all.next(); roles++) {
            addRole(all.value());
        }
        for (BoltCursor all = file.bucket("authUsers"); all.next(); users++) {
            addUser(all.value());
        }
        byte[] enabled = file.find("auth", "authEnabled");
        byte[] revision = file.find("auth", "authRevision");
        loginRequired = enabled != null && enabled.length == 1 && enabled[0] == 1;
        state.auth(
                loginRequired,
                revision == null || revision.length != Long.BYTES
                        ? 0
                        : ByteBuffer.wrap(revision).getLong());
    }

    private void addRole(byte[] value) {
        try {
            Role role = Role.parseFrom(value);
            EtcdSnapshot.restore(() -> state.addRole(
                    role.getName().toStringUtf8(),
                    role.getKeyPermissionList().stream()
                            .map(EtcdUsers::permission)
                            .toList()));
        } catch (InvalidProtocolBufferException invalid) {
            throw BoltFile.damaged("a role is invalid (" + invalid.getMessage() + ")");
        }
    }

    private static Permission permission(dev.paxoskv.etcd.Permission permission) {
        Access access = switch (permission.getPermType()) {
            case READ -> Access.READ;
            case WRITE -> Access.WRITE;
            case READWRITE -> Access.READWRITE;
            case UNRECOGNIZED ->
                throw BoltFile.damaged("a role has a permission of the unknown type " + permission.getPermTypeValue());
        };
        return new Permission(
                access,
                permission.getKey().toByteArray(),
                permission.getRangeEnd().toByteArray());
    }

    private void addUser(byte[] value) {
        try {
            User user = User.parseFrom(value);
            EtcdSnapshot.restore(() -> state.addUser(
                    user.getName().toStringUtf8(), user.getPassword().toByteArray(), user.getRolesList()));
        } catch (InvalidProtocolBufferException invalid) {
            throw BoltFile.damaged("a user is invalid (" + invalid.getMessage() + ")");
        }
    }

    long users() {
        return users;
    }

    long roles() {
        return roles;
    }

    boolean isLoginRequired() {
        return loginRequired;
    }
}
