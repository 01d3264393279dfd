package dev.paxoskv.node.api.etcd;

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
import dev.paxoskv.node.api.auth.Authenticator;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.User;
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
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** etcd's service {@code Auth}: users, roles, and logins. */
final class AuthService extends AuthGrpc.AuthImplBase {
    private static final byte[] NO_PASSWORD = {};

    private final ClientStore service;
    private final Authenticator authenticator;
    private final NewPasswords passwords;
    private final Headers headers;
    private final Recorder requests;

    AuthService(ClientStore service, Authenticator authenticator, RequestMetrics metrics) {
        this.service = service;
        this.authenticator = authenticator;
        passwords = new NewPasswords(authenticator);
        headers = new Headers(service);
        requests = metrics.recorder("etcd", "auth");
    }

    /** Needs no login: clients ask first whether they need one. */
    @Override
    public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> observer) {
        read(
                observer,
                (view, header) -> AuthStatusResponse.newBuilder()
                        .setHeader(header)
                        .setEnabled(view.auth().isEnabled())
                        .setAuthRevision(view.auth().revision())
                        .build());
    }

    @Override
    public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> observer) {
        write(
                observer,
                new SwitchAuth(true),
                header -> AuthEnableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void authDisable(AuthDisableRequest request, StreamObserver<AuthDisableResponse> observer) {
        write(
                observer,
                new SwitchAuth(false),
                header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
        Call<AuthenticateResponse> call = new Call<>(observer, requests);
        AuditedCalls.current().logsIn(request.getName());
        call.attempt(() -> call.when(
                authenticator.login(request.getName(), request.getPassword()),
                token -> call.answer(AuthenticateResponse.newBuilder()
                        .setHeader(headers.at(service.status().revision()))
                        .setToken(token)
                        .build())));
    }

    @Override
    public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> observer) {
        Function<ResponseHeader, AuthUserAddResponse> answer =
                header -> AuthUserAddResponse.newBuilder().setHeader(header).build();
        if (request.getOptions().getNoPassword()) {
            write(observer, new AddUser(request.getName(), NO_PASSWORD), answer);
        } else {
            writeHashed(observer, () -> passwords.of(request), hash -> new AddUser(request.getName(), hash), answer);
        }
    }

    @Override
    public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> observer) {
        read(observer, (view, header) -> {
            view.authorization().requireSightOfUser(request.getName());
            User user = view.auth().user(request.getName());
            if (user == null) {
                throw new DeniedException(ErrorCode.USER_NOT_FOUND);
            }
            return AuthUserGetResponse.newBuilder()
                    .setHeader(header)
                    .addAllRoles(user.roles())
                    .build();
        });
    }

    @Override
    public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> observer) {
        read(observer, (view, header) -> {
            view.authorization().requireAdministrator();
            return AuthUserListResponse.newBuilder()
                    .setHeader(header)
                    .addAllUsers(view.auth().users().keySet())
                    .build();
        });
    }

    @Override
    public void userDelete(AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> observer) {
        write(
                observer,
                new DeleteUser(request.getName()),
                header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userChangePassword(
            AuthUserChangePasswordRequest request, StreamObserver<AuthUserChangePasswordResponse> observer) {
        writeHashed(
                observer,
                () -> passwords.of(request),
                hash -> new ChangePassword(request.getName(), hash),
                header -> AuthUserChangePasswordResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    @Override
    public void userGrantRole(AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> observer) {
        write(
                observer,
                new GrantRole(request.getUser(), request.getRole()),
                header ->
                        AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userRevokeRole(AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> observer) {
        write(
                observer,
                new RevokeRole(request.getName(), request.getRole()),
                header -> AuthUserRevokeRoleResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    @Override
    public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> observer) {
        write(
                observer,
                new AddRole(request.getName()),
                header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> observer) {
        read(observer, (view, header) -> {
            view.authorization().requireSightOfRole(request.getRole());
            Role role = view.auth().roles().get(request.getRole());
            if (role == null) {
                throw new DeniedException(ErrorCode.ROLE_NOT_FOUND);
            }
            AuthRoleGetResponse.Builder answer =
                    AuthRoleGetResponse.newBuilder().setHeader(header);
            role.effective().forEach(permission -> answer.addPerm(message(permission)));
            return answer.build();
        });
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
        read(observer, (view, header) -> {
            view.authorization().requireAdministrator();
            return AuthRoleListResponse.newBuilder()
                    .setHeader(header)
                    .addAllRoles(view.auth().roles().keySet())
                    .build();
        });
    }

    @Override
    public void roleDelete(AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> observer) {
        write(
                observer,
                new DeleteRole(request.getRole()),
                header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGrantPermission(
            AuthRoleGrantPermissionRequest request, StreamObserver<AuthRoleGrantPermissionResponse> observer) {
        if (!request.hasPerm()) {
            Call<?> call = new Call<>(observer, requests);
            call.attempt(() -> {
                service.requireClusterAdministrator();
                throw new DeniedException(ErrorCode.PERMISSION_NOT_GIVEN);
            });
            return;
        }
        Permission given = request.getPerm();
        Access access = switch (given.getPermType()) {
            case READ, UNRECOGNIZED -> Access.READ;
            case WRITE -> Access.WRITE;
            case READWRITE -> Access.READWRITE;
        };
        write(
                observer,
                new GrantPermission(
                        request.getName(),
                        new dev.paxoskv.node.statemachine.command.Permission(
                                access,
                                given.getKey().toByteArray(),
                                given.getRangeEnd().toByteArray())),
                header -> AuthRoleGrantPermissionResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    @Override
    public void roleRevokePermission(
            AuthRoleRevokePermissionRequest request, StreamObserver<AuthRoleRevokePermissionResponse> observer) {
        write(
                observer,
                new RevokePermission(
                        request.getRole(),
                        request.getKey().toByteArray(),
                        request.getRangeEnd().toByteArray()),
                header -> AuthRoleRevokePermissionResponse.newBuilder()
                        .setHeader(header)
                        .build());
    }

    private <T extends Message> void read(StreamObserver<T> observer, BiFunction<ReadView, ResponseHeader, T> message) {
        Call<T> call = new Call<>(observer, requests);
        call.attempt(() -> call.when(
                service.read(Consistency.LINEARIZABLE),
                view -> call.answer(message.apply(view, headers.at(view.revision())))));
    }

    private <T extends Message> void write(
            StreamObserver<T> observer, AuthOperation operation, Function<ResponseHeader, T> message) {
        Call<T> call = new Call<>(observer, requests);
        call.attempt(() -> write(call, operation, message));
    }

    private <T extends Message> void write(Call<T> call, AuthOperation operation, Function<ResponseHeader, T> message) {
        call.when(
                service.write(operation),
                reply -> call.answer(reply, done -> message.apply(headers.at(done.revision()))));
    }

    /** Hashes a password after the check of permissions, because hashing takes long. */
    private <T extends Message> void writeHashed(
            StreamObserver<T> observer,
            Supplier<CompletableFuture<byte[]>> hashed,
            Function<byte[], AuthOperation> operation,
            Function<ResponseHeader, T> message) {
        Call<T> call = new Call<>(observer, requests);
        call.attempt(() -> {
            service.requireClusterAdministrator();
            call.when(hashed.get(), hash -> write(call, operation.apply(hash), message));
        });
    }
}
