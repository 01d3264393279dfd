package dev.paxoskv.node.server.service;

import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.StoreException;
import dev.paxoskv.node.server.service.auth.Authenticator;
import dev.paxoskv.node.server.service.auth.EtcdPassword;
import dev.paxoskv.node.server.service.auth.Lockout;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.Role;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Reply.AuthReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Users and roles. */
public final class Users {
    private final Access access;
    private final Authenticator authenticator;
    private final Lockout lockout;

    Users(Access access, Authenticator authenticator, boolean acceptsCertificates) {
        lockout = new Lockout(authenticator, acceptsCertificates);
        this.access = access;
        this.authenticator = authenticator;
    }

    /** A user without its secrets. */
    public record Account(boolean hasPassword, List<String> roles) {}

    /** Needs no login: clients ask first whether they need one. */
    public CompletableFuture<AtRevision<AuthWire.Status>> status(RequestContext request) {
        return read(
                request,
                view -> new AuthWire.Status(view.auth().isEnabled(), view.auth().revision()));
    }

    /** The names of all users. */
    public CompletableFuture<AtRevision<List<String>>> users(RequestContext request) {
        return read(request, view -> {
            view.authorization().requireAdministrator();
            return List.copyOf(view.auth().users().keySet());
        });
    }

    /** A user. Users may see themselves. */
    public CompletableFuture<AtRevision<Account>> user(RequestContext request, String name) {
        return read(request, view -> {
            view.authorization().requireSightOfUser(name);
            User user = view.auth().user(name);
            if (user == null) {
                throw new StoreException(ErrorCode.USER_NOT_FOUND, view.revision());
            }
            return new Account(user.password().length > 0, List.copyOf(user.roles()));
        });
    }

    /** The names of all roles. */
    public CompletableFuture<AtRevision<List<String>>> roles(RequestContext request) {
        return read(request, view -> {
            view.authorization().requireAdministrator();
            return List.copyOf(view.auth().roles().keySet());
        });
    }

    /** The permissions of a role. Users may see the roles that they have. */
    public CompletableFuture<AtRevision<List<Permission>>> role(RequestContext request, String name) {
        return read(request, view -> {
            view.authorization().requireSightOfRole(name);
            Role role = view.auth().roles().get(name);
            if (role == null) {
                throw new StoreException(ErrorCode.ROLE_NOT_FOUND, view.revision());
            }
            return List.copyOf(role.effective());
        });
    }

    private <T> CompletableFuture<AtRevision<T>> read(RequestContext request, Function<ReadView, T> reader) {
        return access.read(
                request, Consistency.LINEARIZABLE, view -> new AtRevision<>(view.revision(), reader.apply(view)));
    }

    /** Changes users or roles, or whether clients have to log in. */
    public CompletableFuture<AuthReply> change(RequestContext request, AuthOperation change) {
        authenticator.requiredLogin().check(change);
        if (!Lockout.canFollow(change)) {
            return access.write(request, change, AuthReply.class);
        }
        return access.state(request, Consistency.LINEARIZABLE).thenCompose(view -> {
            if (lockout.follows(change, view.auth())) {
                view.authorization().requireAdministrator();
                throw Lockout.rejection();
            }
            return access.write(request, change, AuthReply.class);
        });
    }

    /** Makes a change with the hash of a password. Checks the permission first, because hashing takes long. */
    public CompletableFuture<AuthReply> changeWithPassword(
            RequestContext request, String password, Function<byte[], AuthOperation> change) {
        access.requireClusterAdministrator(request);
        return authenticator
                .hash(Logins.applicant(request), password)
                .thenCompose(hash -> change(request, change.apply(hash)));
    }

    /**
     * Makes a change that can still turn out to be invalid. A client without the permission is not told why.
     *
     * @param change throws if it is invalid
     */
    public CompletableFuture<AuthReply> changeIfValid(RequestContext request, Supplier<AuthOperation> change) {
        access.requireClusterAdministrator(request);
        return change(request, change.get());
    }

    /** A hash that no password has. Unlike an empty hash, it allows the user to get a password later. */
    public static byte[] hashOfNoPassword() {
        return new byte[] {0};
    }

    /** Whether this is a bcrypt hash that logins can be checked against. */
    public static boolean isHashOfEtcd(byte[] hash) {
        return EtcdPassword.isHash(hash);
    }
}
