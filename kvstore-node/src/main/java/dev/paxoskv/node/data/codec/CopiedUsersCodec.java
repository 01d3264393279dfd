package dev.paxoskv.node.data.codec;

import dev.paxoskv.etcd.CopiedRole;
import dev.paxoskv.etcd.CopiedUser;
import dev.paxoskv.etcd.ReplaceUsersRequest;
import dev.paxoskv.node.statemachine.command.FollowOperation.Account;
import dev.paxoskv.node.statemachine.command.FollowOperation.AuthVersion;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.Permission;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the users and roles that a follower copies. It fails like {@link OperationCodec}. */
public final class CopiedUsersCodec {
    private CopiedUsersCodec() {}

    public static ReplaceUsersRequest encode(ReplaceUsers copy) {
        ReplaceUsersRequest.Builder out = ReplaceUsersRequest.newBuilder()
                .setSourceClusterId(copy.source())
                .setAuthRevision(copy.version().revision())
                .setEnabled(copy.version().enabled());
        copy.roles()
                .forEach((name, permissions) -> out.addRoles(CopiedRole.newBuilder()
                        .setName(name)
                        .addAllPermissions(permissions.stream()
                                .map(CopiedUsersCodec::permission)
                                .toList())));
        copy.users()
                .forEach((name, account) -> out.addUsers(CopiedUser.newBuilder()
                        .setName(name)
                        .setPasswordHash(Bytes.wrap(account.password()))
                        .addAllRoles(account.roles())));
        return out.build();
    }

    public static ReplaceUsers decode(ReplaceUsersRequest in) {
        UnknownFieldCheck.require(in, "list of users");
        SortedMap<String, List<Permission>> roles = new TreeMap<>();
        for (CopiedRole role : in.getRolesList()) {
            UnknownFieldCheck.require(role, "copied role");
            roles.put(
                    role.getName(),
                    role.getPermissionsList().stream()
                            .map(CopiedUsersCodec::permission)
                            .toList());
        }
        SortedMap<String, Account> users = new TreeMap<>();
        for (CopiedUser user : in.getUsersList()) {
            UnknownFieldCheck.require(user, "copied user");
            users.put(
                    user.getName(),
                    new Account(Bytes.unwrap(user.getPasswordHash()), List.copyOf(user.getRolesList())));
        }
        if (roles.size() != in.getRolesCount() || users.size() != in.getUsersCount()) {
            throw new MalformedException("a copied user or role is named twice");
        }
        return new ReplaceUsers(
                in.getSourceClusterId(), new AuthVersion(in.getAuthRevision(), in.getEnabled()), roles, users);
    }

    private static dev.paxoskv.etcd.Permission permission(Permission permission) {
        var type = switch (permission.access()) {
            case READ -> dev.paxoskv.etcd.Permission.Type.READ;
            case WRITE -> dev.paxoskv.etcd.Permission.Type.WRITE;
            case READWRITE -> dev.paxoskv.etcd.Permission.Type.READWRITE;
        };
        return dev.paxoskv.etcd.Permission.newBuilder()
                .setPermType(type)
                .setKey(Bytes.wrap(permission.key()))
                .setRangeEnd(Bytes.wrap(permission.rangeEnd()))
                .build();
    }

    private static Permission permission(dev.paxoskv.etcd.Permission in) {
        UnknownFieldCheck.require(in, "copied permission");
        Permission.Access access = switch (in.getPermType()) {
            case READ -> Permission.Access.READ;
            case WRITE -> Permission.Access.WRITE;
            case READWRITE -> Permission.Access.READWRITE;
            case UNRECOGNIZED -> throw UnknownFieldCheck.value("kind of access");
        };
        return new Permission(access, Bytes.unwrap(in.getKey()), Bytes.unwrap(in.getRangeEnd()));
    }
}
