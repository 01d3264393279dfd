package dev.paxoskv.client.internal.wire;

import dev.paxoskv.client.model.RoleInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies and answers below {@code /auth}. */
public final class AuthWire {
    private AuthWire() {}

    public record Status(boolean enabled, long authRevision) {}

    /** The answer to a change of users or roles: the number of changes until then. */
    public record Changed(long authRevision) {}

    public record Login(String user, String password) {}

    public record Token(String token, long expiresIn) {}

    public record Me(
            boolean authEnabled,
            @Nullable String user,
            List<String> roles,
            boolean administrator,
            boolean clusterAdministrator,
            List<RoleInfo.Permission> permissions) {}

    public record UserNames(List<String> users) {}

    public record NewUser(String name, @Nullable String password) {}

    public record NewPassword(String password) {}

    public record RoleNames(List<String> roles) {}

    public record NewRole(String name) {}
}
