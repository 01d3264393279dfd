package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.service.auth.ProtectedAdministrationException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Permission;
import java.util.List;
import java.util.Objects;

/**
 * Who a client is and what it may do, as far as this node knows.
 *
 * @param user empty if the client has named none
 * @param clusterAdministrator whether it may change members, users and quotas, which may need the certificate of the user root
 */
public record Rights(
        boolean authEnabled,
        String user,
        List<String> roles,
        boolean administrator,
        boolean clusterAdministrator,
        List<Permission> permissions) {

    /** The user that a client has named, who may not exist. */
    public static String namedBy(RequestContext request) {
        return request.principal().user();
    }

    static Rights of(Access access, RequestContext request) {
        access.rights(request).requireLogin();
        AuthState auth = access.node().auth();
        String name = request.principal().user();
        User user = auth.isEnabled() ? auth.user(name) : null;
        List<String> roles = user == null ? List.of() : List.copyOf(user.roles());
        boolean administrator = access.rights(request).isAdministrator();
        List<Permission> permissions = administrator
                ? List.of(new Permission(Permission.Access.READWRITE, new byte[0], new byte[] {0}))
                : roles.stream()
                        .map(role -> auth.roles().get(role))
                        .filter(Objects::nonNull)
                        .flatMap(role -> role.permissions().stream())
                        .distinct()
                        .toList();
        return new Rights(
                auth.isEnabled(),
                name,
                roles,
                administrator,
                administrator && administersCluster(access, request),
                permissions);
    }

    private static boolean administersCluster(Access access, RequestContext request) {
        try {
            access.requireClusterAdministrator(request);
            return true;
        } catch (ProtectedAdministrationException _) {
            return false;
        }
    }
}
