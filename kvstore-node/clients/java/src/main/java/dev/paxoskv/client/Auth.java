package dev.paxoskv.client;

import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.client.model.UserInfo;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Authentication, users and roles. A missing user or role causes a {@link NotFoundException}. Thread-safe. */
public final class Auth {
    private static final String AUTH = "/api/v1/auth";
    private static final String USERS = AUTH + "/users";
    private static final String ROLES = AUTH + "/roles";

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
        return rest.send(Call.get(AUTH), AuthWire.Status.class).enabled();
    }

    /** Requires a login from all clients. The user {@code root} must exist, and have the role {@code root}. */
    public void enable() {
        rest.send(Call.write("POST", AUTH + "/enable"));
    }

    public void disable() {
        rest.send(Call.write("POST", AUTH + "/disable"));
    }

    public List<String> users() {
        return rest.send(Call.get(USERS), AuthWire.UserNames.class).users();
    }

    public UserInfo user(String name) {
        return rest.send(Call.get(USERS + Arguments.segment(name)), UserInfo.class);
    }

    /** Creates a user. Without a password, it logs in with a certificate. */
    public void addUser(String name, @Nullable String password) {
        rest.send(Call.write("POST", USERS).json(new AuthWire.NewUser(name, password)));
    }

    public void deleteUser(String name) {
        rest.send(Call.write("DELETE", USERS + Arguments.segment(name)));
    }

    public void setPassword(String user, String password) {
        rest.send(Call.write("PUT", USERS + Arguments.segment(user) + "/password")
                .json(new AuthWire.NewPassword(password)));
    }

    public void grantRole(String user, String role) {
        rest.send(Call.write("PUT", roleOf(user, role)));
    }

    public void revokeRole(String user, String role) {
        rest.send(Call.write("DELETE", roleOf(user, role)));
    }

    private static String roleOf(String user, String role) {
        return USERS + Arguments.segment(user) + "/roles" + Arguments.segment(role);
    }

    public List<String> roles() {
        return rest.send(Call.get(ROLES), AuthWire.RoleNames.class).roles();
    }

    public RoleInfo role(String name) {
        return rest.send(Call.get(ROLES + Arguments.segment(name)), RoleInfo.class);
    }

    public void addRole(String name) {
        rest.send(Call.write("POST", ROLES).json(new AuthWire.NewRole(name)));
    }

    public void deleteRole(String name) {
        rest.send(Call.write("DELETE", ROLES + Arguments.segment(name)));
    }

    public void grantPermission(String role, Access access, Keys keys) {
        rest.send(
                keys.addTo(permissions("PUT", role).with("access", access.name().toLowerCase(Locale.ROOT))));
    }

    /** Removes the permission for exactly these keys. */
    public void revokePermission(String role, Keys keys) {
        rest.send(keys.addTo(permissions("DELETE", role)));
    }

    private static Call permissions(String method, String role) {
        return Call.write(method, ROLES + Arguments.segment(role) + "/permissions");
    }
}
