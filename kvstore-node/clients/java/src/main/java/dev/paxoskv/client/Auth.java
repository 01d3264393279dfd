package dev.paxoskv.client;

import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.client.model.UserInfo;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Authentication, users and roles. A missing user or role causes a {@link NotFoundException}. Thread-safe. */
public final class Auth {

    private final RestClient rest;

    /** What a permission allows. */
    public enum Access {
        READ,
        WRITE,
        READWRITE
    }

    Auth(RestClient rest) {
        this.rest = rest;
    }

    public boolean isEnabled() {
        return rest.send(AuthCalls.STATUS, AuthWire.Status.class).enabled();
    }

    /** Requires a login from all clients. The user {@code root} must exist, and have the role {@code root}. */
    public void enable() {
        rest.send(AuthCalls.enable(true));
    }

    public void disable() {
        rest.send(AuthCalls.enable(false));
    }

    public List<String> users() {
        return rest.send(AuthCalls.USERS, AuthWire.UserNames.class).users();
    }

    public UserInfo user(String name) {
        return rest.send(AuthCalls.user(Arguments.inPath(name)), UserInfo.class);
    }

    /** Creates a user. Without a password, it logs in with a certificate. */
    public void addUser(String name, @Nullable String password) {
        rest.send(AuthCalls.addUser(name, password));
    }

    public void deleteUser(String name) {
        rest.send(AuthCalls.deleteUser(Arguments.inPath(name)));
    }

    public void setPassword(String user, String password) {
        rest.send(AuthCalls.setPassword(Arguments.inPath(user), password));
    }

    public void grantRole(String user, String role) {
        rest.send(AuthCalls.grantRole(Arguments.inPath(user), Arguments.inPath(role)));
    }

    public void revokeRole(String user, String role) {
        rest.send(AuthCalls.revokeRole(Arguments.inPath(user), Arguments.inPath(role)));
    }

    public List<String> roles() {
        return rest.send(AuthCalls.ROLES, AuthWire.RoleNames.class).roles();
    }

    public RoleInfo role(String name) {
        return rest.send(AuthCalls.role(Arguments.inPath(name)), RoleInfo.class);
    }

    public void addRole(String name) {
        rest.send(AuthCalls.addRole(name));
    }

    public void deleteRole(String name) {
        rest.send(AuthCalls.deleteRole(Arguments.inPath(name)));
    }

    public void grantPermission(String role, Access access, Keys keys) {
        rest.send(keys.addTo(
                AuthCalls.grantPermission(Arguments.inPath(role), access.name().toLowerCase(Locale.ROOT))));
    }

    /** Removes the permission for exactly these keys. */
    public void revokePermission(String role, Keys keys) {
        rest.send(keys.addTo(AuthCalls.revokePermission(Arguments.inPath(role))));
    }
}
