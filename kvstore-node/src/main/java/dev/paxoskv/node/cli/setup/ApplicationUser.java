package dev.paxoskv.node.cli.setup;

import static dev.paxoskv.node.cli.setup.Names.usage;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.paxoskv.client.Auth;
import dev.paxoskv.client.Auth.Access;
import dev.paxoskv.client.Keys;
import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.node.cli.client.Permissions;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A user without a password, with one role of the same name for some prefixes. */
record ApplicationUser(String name, Map<String, Access> prefixes) {

    static ApplicationUser of(String name, List<String> readable, List<String> writable) {
        if (Names.of("user", name).equals("root")) {
            throw usage("the user root is the administrator; give the application another name");
        }
        Map<String, Access> prefixes = new LinkedHashMap<>();
        writable.forEach(prefix -> prefixes.put(prefix, Access.READWRITE));
        for (String prefix : readable) {
            if (prefixes.put(prefix, Access.READ) == Access.READWRITE) {
                throw usage("the prefix '" + prefix + "' is given with both --read and --readwrite; remove one");
            }
        }
        if (prefixes.isEmpty()) {
            throw usage("no permissions: add --readwrite PREFIX or --read PREFIX");
        }
        if (prefixes.containsKey("")) {
            throw usage("an empty prefix would permit all keys; if you want that, use 'paxoskv role grant-permission'");
        }
        return new ApplicationUser(name, prefixes);
    }

    /**
     * Creates the user first and grants the role last, so that it can tell what an interrupted call has left, and complete
     * that. It changes no other user or role.
     */
    void create(Auth auth) {
        boolean hasRole = auth.roles().contains(name);
        if (auth.users().contains(name)) {
            requireOwn(auth.user(name), hasRole ? auth.role(name).permissions() : List.of());
        } else if (hasRole) {
            throw conflict("the role " + name + " exists already");
        } else {
            auth.addUser(name, null);
        }
        if (!hasRole) {
            auth.addRole(name);
        }
        prefixes.forEach((prefix, access) -> auth.grantPermission(name, access, Keys.prefix(prefix)));
        auth.grantRole(name, name);
    }

    private void requireOwn(UserInfo user, List<Permission> granted) {
        boolean isComplete = user.roles().equals(List.of(name)) && granted.size() == prefixes.size();
        if (user.hasPassword()
                || !(user.roles().isEmpty() || isComplete)
                || !granted.stream().allMatch(this::includes)) {
            throw conflict("the user " + name + " exists already, with a password or other permissions");
        }
    }

    private boolean includes(Permission permission) {
        byte[][] columns = Permissions.columns(permission);
        Access access = prefixes.get(new String(columns[2], UTF_8));
        return new String(columns[1], UTF_8).equals("prefix")
                && access != null
                && word(access).equals(permission.access());
    }

    private static CommandFailure conflict(String problem) {
        return new CommandFailure(
                ExitCode.CONFLICT, problem + "; nothing was changed. Choose another name, or delete it first");
    }

    String describe() {
        return name + ": "
                + prefixes.entrySet().stream()
                        .map(entry -> word(entry.getValue()) + " prefix '" + entry.getKey() + "'")
                        .collect(joining(", "));
    }

    private static String word(Access access) {
        return access.name().toLowerCase(Locale.ROOT);
    }
}
