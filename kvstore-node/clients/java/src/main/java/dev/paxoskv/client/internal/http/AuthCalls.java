package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.wire.AuthWire;
import org.jspecify.annotations.Nullable;

/** The requests for logins, users and roles. Callers reject the names "." and "..", which a node resolves in a path. */
public final class AuthCalls {
    private static final String AUTH = "/api/v1/auth";
    static final String LOGIN_PATH = AUTH + "/login";
    public static final Call STATUS = Call.get(AUTH);
    public static final Call ME = Call.get(AUTH + "/me");
    public static final Call USERS = Call.get(AUTH + "/users");
    public static final Call ROLES = Call.get(AUTH + "/roles");

    private AuthCalls() {}

    public static Call enable(boolean enabled) {
        return Call.write("POST", AUTH + (enabled ? "/enable" : "/disable"));
    }

    public static Call login(String user, String password) {
        return Call.write("POST", LOGIN_PATH).json(new AuthWire.Login(user, password));
    }

    public static Call user(String name) {
        return Call.get(USERS.target() + "/" + Call.escape(name));
    }

    public static Call addUser(String name, @Nullable String password) {
        return Call.write("POST", USERS.target()).json(new AuthWire.NewUser(name, password));
    }

    public static Call deleteUser(String name) {
        return Call.write("DELETE", user(name).target());
    }

    public static Call setPassword(String user, String password) {
        return Call.write("PUT", user(user).target() + "/password").json(new AuthWire.NewPassword(password));
    }

    public static Call grantRole(String user, String role) {
        return Call.write("PUT", user(user).target() + "/roles/" + Call.escape(role));
    }

    public static Call revokeRole(String user, String role) {
        return Call.write("DELETE", grantRole(user, role).target());
    }

    public static Call role(String name) {
        return Call.get(ROLES.target() + "/" + Call.escape(name));
    }

    public static Call addRole(String name) {
        return Call.write("POST", ROLES.target()).json(new AuthWire.NewRole(name));
    }

    public static Call deleteRole(String name) {
        return Call.write("DELETE", role(name).target());
    }

    /** Needs keys from {@link KeyCalls#select}, as a revocation does. */
    public static Call grantPermission(String role, String access) {
        return Call.write("PUT", role(role).target() + "/permissions").with("access", access);
    }

    public static Call revokePermission(String role) {
        return Call.write("DELETE", role(role).target() + "/permissions");
    }
}
