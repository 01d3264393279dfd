package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.AuthDisableRequest;
import dev.paxoskv.etcd.AuthDisableResponse;
import dev.paxoskv.etcd.AuthEnableRequest;
import dev.paxoskv.etcd.AuthEnableResponse;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleAddRequest;
import dev.paxoskv.etcd.AuthRoleAddResponse;
import dev.paxoskv.etcd.AuthRoleDeleteRequest;
import dev.paxoskv.etcd.AuthRoleDeleteResponse;
import dev.paxoskv.etcd.AuthRoleGetRequest;
import dev.paxoskv.etcd.AuthRoleGetResponse;
import dev.paxoskv.etcd.AuthRoleGrantPermissionRequest;
import dev.paxoskv.etcd.AuthRoleGrantPermissionResponse;
import dev.paxoskv.etcd.AuthRoleListRequest;
import dev.paxoskv.etcd.AuthRoleListResponse;
import dev.paxoskv.etcd.AuthRoleRevokePermissionRequest;
import dev.paxoskv.etcd.AuthRoleRevokePermissionResponse;
import dev.paxoskv.etcd.AuthStatusRequest;
import dev.paxoskv.etcd.AuthStatusResponse;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserAddResponse;
import dev.paxoskv.etcd.AuthUserChangePasswordRequest;
import dev.paxoskv.etcd.AuthUserChangePasswordResponse;
import dev.paxoskv.etcd.AuthUserDeleteRequest;
import dev.paxoskv.etcd.AuthUserDeleteResponse;
import dev.paxoskv.etcd.AuthUserGetRequest;
import dev.paxoskv.etcd.AuthUserGetResponse;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleResponse;
import dev.paxoskv.etcd.AuthUserListRequest;
import dev.paxoskv.etcd.AuthUserListResponse;
import dev.paxoskv.etcd.AuthUserRevokeRoleRequest;
import dev.paxoskv.etcd.AuthUserRevokeRoleResponse;
import dev.paxoskv.etcd.AuthenticateRequest;
import dev.paxoskv.etcd.AuthenticateResponse;
import dev.paxoskv.etcd.Permission;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import dev.paxoskv.node.server.service.Users;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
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
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** etcd's service {@code Auth}: users, roles, and logins. */
final class AuthService extends AuthGrpc.AuthImplBase {
    private static final byte[] NO_PASSWORD = {};

    private final Services services;
    private final Users users;
    private final Headers headers;
    private final Calls.Kind requests;

    AuthService(Calls calls) {
        services = calls.services();
        users = services.users();
        headers = calls.headers();
        requests = calls.of("auth");
    }

    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
        requests.begin(observer)
                .answer(
                        users::status,
                        status -> AuthStatusResponse.newBuilder()
                                .setHeader(headers.at(status.revision()))
                                .setEnabled(status.value().enabled())
                                .setAuthRevision(status.value().authRevision())
                                .build());
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
        change(observer, AuthEnableResponse.newBuilder()::setHeader, new SwitchAuth(true));
    }

    @Override
    public void authDisable(AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
        change(observer, AuthDisableResponse.newBuilder()::setHeader, new SwitchAuth(false));
    }

    @Override
    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
        requests.begin(observer)
                .answer(
                        context -> services.logins().login(context, request.getName(), request.getPassword()),
                        token -> AuthenticateResponse.newBuilder()
                                .setHeader(headers.at(services.status().revision()))
                                .setToken(token)
                                .build());
    }

    /** As in etcd, a new user may have the empty password. */
    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
        Function<byte[], AuthOperation> change = hash -> new AddUser(request.getName(), hash);
        answer(observer, AuthUserAddResponse.newBuilder()::setHeader, context -> {
            if (request.getOptions().getNoPassword()) {
                return users.change(context, change.apply(NO_PASSWORD));
            }
            return request.getPassword().isEmpty()
                            && !request.getHashedPassword().isEmpty()
                    ? users.changeIfValid(context, () -> change.apply(NewPasswords.hash(request.getHashedPassword())))
                    : users.changeWithPassword(context, request.getPassword(), change);
        });
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
        requests.begin(observer)
                .answer(
                        context -> users.user(context, request.getName()),
                        user -> AuthUserGetResponse.newBuilder()
                                .setHeader(headers.at(user.revision()))
                                .addAllRoles(user.value().roles())
                                .build());
    }

    @Override
    public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
        requests.begin(observer)
                .answer(
                        users::users,
                        names -> AuthUserListResponse.newBuilder()
                                .setHeader(headers.at(names.revision()))
                                .addAllUsers(names.value())
                                .build());
    }

    @Override
    public void userDelete(AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
        change(observer, AuthUserDeleteResponse.newBuilder()::setHeader, new DeleteUser(request.getName()));
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request, StreamObserver<AuthUserChangePasswordResponse> observer) {
        Function<byte[], AuthOperation> change = hash -> new ChangePassword(request.getName(), hash);
        answer(
                observer,
                AuthUserChangePasswordResponse.newBuilder()::setHeader,
                context -> request.getPassword().isEmpty()
                        ? users.changeIfValid(
                                context, () -> change.apply(NewPasswords.hash(request.getHashedPassword())))
                        : users.changeWithPassword(context, request.getPassword(), change));
    }

    @Override
    public void userGrantRole(AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
        change(
                observer,
                AuthUserGrantRoleResponse.newBuilder()::setHeader,
                new GrantRole(request.getUser(), request.getRole()));
    }

    @Override
    public void userRevokeRole(AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
        change(
                observer,
                AuthUserRevokeRoleResponse.newBuilder()::setHeader,
                new RevokeRole(request.getName(), request.getRole()));
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
        change(observer, AuthRoleAddResponse.newBuilder()::setHeader, new AddRole(request.getName()));
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
        requests.begin(observer)
                .answer(
                        context -> users.role(context, request.getRole()),
                        role -> AuthRoleGetResponse.newBuilder()
                                .setHeader(headers.at(role.revision()))
                                .addAllPerm(role.value().stream()
                                        .map(AuthService::message)
                                        .toList())
                                .build());
    }

    private static Permission message(dev.paxoskv.node.statemachine.command.Permission permission) {
        Permission.Type type = switch (permission.access()) {
            case READ -> Permission.Type.READ;
            case WRITE -> Permission.Type.WRITE;
            case READWRITE -> Permission.Type.READWRITE;
        };
        return Permission.newBuilder()
                .setPermType(type)
                .setKey(UnsafeByteOperations.unsafeWrap(permission.key()))
                .setRangeEnd(UnsafeByteOperations.unsafeWrap(permission.rangeEnd()))
                .build();
    }

    @Override
    public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> observer) {
        requests.begin(observer)
                .answer(
                        users::roles,
                        names -> AuthRoleListResponse.newBuilder()
                                .setHeader(headers.at(names.revision()))
                                .addAllRoles(names.value())
                                .build());
    }

    @Override
    public void roleDelete(AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
        change(observer, AuthRoleDeleteResponse.newBuilder()::setHeader, new DeleteRole(request.getRole()));
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request, StreamObserver<AuthRoleGrantPermissionResponse> observer) {
        answer(
                observer,
                AuthRoleGrantPermissionResponse.newBuilder()::setHeader,
                context -> request.hasPerm()
                        ? users.change(context, new GrantPermission(request.getName(), permission(request.getPerm())))
                        : users.changeIfValid(context, () -> {
                            throw EtcdErrors.of(ErrorCode.PERMISSION_NOT_GIVEN);
                        }));
    }

    private static dev.paxoskv.node.statemachine.command.Permission permission(Permission given) {
        Access access = switch (given.getPermType()) {
            case READ, UNRECOGNIZED -> Access.READ;
            case WRITE -> Access.WRITE;
            case READWRITE -> Access.READWRITE;
        };
        return new dev.paxoskv.node.statemachine.command.Permission(
                access, given.getKey().toByteArray(), given.getRangeEnd().toByteArray());
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request, StreamObserver<AuthRoleRevokePermissionResponse> observer) {
        change(
                observer,
                AuthRoleRevokePermissionResponse.newBuilder()::setHeader,
                new RevokePermission(
                        request.getRole(),
                        request.getKey().toByteArray(),
                        request.getRangeEnd().toByteArray()));
    }

    private <T extends Message> void change(
            StreamObserver<T> observer, Function<ResponseHeader, Message.Builder> response, AuthOperation change) {
        answer(observer, response, context -> users.change(context, change));
    }

    /** Answers a change with a message that has only a header. */
    @SuppressWarnings("unchecked") // each caller passes the builder of its response
    private <T extends Message> void answer(
            StreamObserver<T> observer,
            Function<ResponseHeader, Message.Builder> response,
            Function<RequestContext, CompletableFuture<AuthReply>> work) {
        requests.begin(observer).answer(work, done ->
                (T) response.apply(headers.at(done.revision())).build());
    }
}
