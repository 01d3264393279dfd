package dev.paxoskv.node.data.codec;

import dev.paxoskv.command.v1.AuthOp;
import dev.paxoskv.command.v1.AuthOp.Kind;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.RevokePermission;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Principal;

/** The operations on users and roles of {@link OperationCodec}, and the principals of all operations. */
final class AuthCodec {
    private AuthCodec() {}

    static dev.paxoskv.command.v1.Principal encode(Principal principal) {
        return dev.paxoskv.command.v1.Principal.newBuilder()
                .setUser(principal.user())
                .setCredential(principal.credential())
                .build();
    }

    static Principal decode(dev.paxoskv.command.v1.Principal in) {
        UnknownFieldCheck.require(in, "principal");
        return new Principal(in.getUser(), in.getCredential());
    }

    static AuthOp encode(AuthOperation operation) {
        AuthOp.Builder out = AuthOp.newBuilder();
        AuthOp.Builder message = switch (operation) {
            case SwitchAuth(boolean on) -> out.setKind(on ? Kind.ENABLE : Kind.DISABLE);
            case AddUser(String name, byte[] password) ->
                out.setKind(Kind.ADD_USER).setUser(name).setSecret(Bytes.wrap(password));
            case DeleteUser(String name) -> out.setKind(Kind.DELETE_USER).setUser(name);
            case ChangePassword(String name, byte[] password) ->
                out.setKind(Kind.CHANGE_PASSWORD).setUser(name).setSecret(Bytes.wrap(password));
            case GrantRole(String user, String role) ->
                out.setKind(Kind.GRANT_ROLE).setUser(user).setRole(role);
            case RevokeRole(String user, String role) ->
                out.setKind(Kind.REVOKE_ROLE).setUser(user).setRole(role);
            case AddRole(String name) -> out.setKind(Kind.ADD_ROLE).setRole(name);
            case DeleteRole(String name) -> out.setKind(Kind.DELETE_ROLE).setRole(name);
            case GrantPermission(String role, Permission permission) ->
                out.setKind(Kind.GRANT_PERMISSION)
                        .setRole(role)
                        .setKey(Bytes.wrap(permission.key()))
                        .setRangeEnd(Bytes.wrap(permission.rangeEnd()))
                        .setAccess(encode(permission.access()));
            case RevokePermission(String role, byte[] key, byte[] rangeEnd) ->
                out.setKind(Kind.REVOKE_PERMISSION)
                        .setRole(role)
                        .setKey(Bytes.wrap(key))
                        .setRangeEnd(Bytes.wrap(rangeEnd));
            case AddTokenKey(byte[] key) -> out.setKind(Kind.ADD_TOKEN_KEY).setSecret(Bytes.wrap(key));
        };
        return message.build();
    }

    private static AuthOp.Access encode(Permission.Access access) {
        return switch (access) {
            case READ -> AuthOp.Access.READ;
            case WRITE -> AuthOp.Access.WRITE;
            case READWRITE -> AuthOp.Access.READWRITE;
        };
    }

    static AuthOperation decode(AuthOp in) {
        UnknownFieldCheck.require(in, "operation on users and roles");
        byte[] secret = Bytes.unwrap(in.getSecret());
        return switch (in.getKind()) {
            case ENABLE -> new SwitchAuth(true);
            case DISABLE -> new SwitchAuth(false);
            case ADD_USER -> new AddUser(in.getUser(), secret);
            case DELETE_USER -> new DeleteUser(in.getUser());
            case CHANGE_PASSWORD -> new ChangePassword(in.getUser(), secret);
            case GRANT_ROLE -> new GrantRole(in.getUser(), in.getRole());
            case REVOKE_ROLE -> new RevokeRole(in.getUser(), in.getRole());
            case ADD_ROLE -> new AddRole(in.getRole());
            case DELETE_ROLE -> new DeleteRole(in.getRole());
            case GRANT_PERMISSION -> new GrantPermission(in.getRole(), permission(in));
            case REVOKE_PERMISSION ->
                new RevokePermission(in.getRole(), Bytes.unwrap(in.getKey()), Bytes.unwrap(in.getRangeEnd()));
            case ADD_TOKEN_KEY -> new AddTokenKey(secret);
            case NONE -> throw new MalformedException("an empty operation on users and roles");
            case UNRECOGNIZED -> throw UnknownFieldCheck.value("kind of operation on users and roles");
        };
    }

    private static Permission permission(AuthOp in) {
        Permission.Access access = switch (in.getAccess()) {
            case READ -> Permission.Access.READ;
            case WRITE -> Permission.Access.WRITE;
            case READWRITE -> Permission.Access.READWRITE;
            case UNRECOGNIZED -> throw UnknownFieldCheck.value("kind of access");
        };
        return new Permission(access, Bytes.unwrap(in.getKey()), Bytes.unwrap(in.getRangeEnd()));
    }
}
