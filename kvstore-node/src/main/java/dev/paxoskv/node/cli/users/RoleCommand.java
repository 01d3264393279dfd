package dev.paxoskv.node.cli.users;

import static dev.paxoskv.node.cli.users.AdminCalls.checked;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv role}: the commands for roles. */
@Command(
        name = "role",
        description = "Manage roles and their permissions.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Example:",
            "  paxoskv role add app",
            "  paxoskv role grant-permission app readwrite --prefix app/",
            "  paxoskv user grant-role alice app"
        })
public final class RoleCommand {
    private static final String FIRST_KEY = "\0";

    private final AdminCalls admin;

    public RoleCommand(Console console) {
        admin = new AdminCalls(console);
    }

    /** The options that name keys. */
    static final class Keys {
        @Option(
                names = "--prefix",
                paramLabel = "PREFIX",
                arity = "0..1",
                fallbackValue = PrefixOption.OF_KEY,
                description = "All keys with this prefix; '' for all keys. Without PREFIX, KEY is the prefix.")
        private @Nullable String prefix;

        @Option(names = "--start", paramLabel = "KEY", description = "All keys from this one on.")
        private @Nullable String start;

        @Option(names = "--end", paramLabel = "KEY", description = "With --start: only keys before this one.")
        private @Nullable String end;

        Call addTo(Call call, @Nullable String key) {
            if (key == null && prefix == null && start == null) {
                throw new CommandFailure(ExitCode.USAGE, "no keys: give KEY, --prefix, or --start and --end");
            }
            return KeyCalls.select(call, PrefixOption.key(key, prefix), PrefixOption.prefix(key, prefix), start, end);
        }
    }

    /** The type of access that a permission grants. */
    enum Access {
        READ,
        WRITE,
        READWRITE
    }

    @Command(
            name = "add",
            description = "Create a role without permissions.",
            footer = {"", "Example:", "  paxoskv role add app"})
    int add(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return admin.change(endpoints, AuthCalls.addRole(name), "created role " + name);
    }

    @Command(
            name = "delete",
            description = "Delete a role, and revoke it from all users.",
            footer = {"", "Example:", "  paxoskv role delete app"})
    int delete(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return admin.change(endpoints, AuthCalls.deleteRole(checked(name)), "deleted role " + name);
    }

    @Command(
            name = "grant-permission",
            description = "Permit a role to read or write keys.",
            footer = {"", "Example:", "  paxoskv role grant-permission app readwrite --prefix app/"})
    int grantPermission(
            @Mixin EndpointOptions endpoints,
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1", paramLabel = "ACCESS", description = "read, write or readwrite.") Access access,
            @Parameters(index = "2", arity = "0..1", paramLabel = "KEY", description = "One key.") @Nullable String key,
            @Mixin Keys keys) {
        Call call = AuthCalls.grantPermission(checked(name), access.name().toLowerCase(Locale.ROOT));
        return admin.change(endpoints, keys.addTo(call, key), "updated role " + name);
    }

    @Command(
            name = "revoke-permission",
            description = "Remove a permission from a role. The keys must be given as they were granted.",
            footer = {"", "Example:", "  paxoskv role revoke-permission app --prefix app/"})
    int revokePermission(
            @Mixin EndpointOptions endpoints,
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "One key.") @Nullable String key,
            @Mixin Keys keys) {
        return admin.change(
                endpoints, keys.addTo(AuthCalls.revokePermission(checked(name)), key), "updated role " + name);
    }

    @Command(
            name = "list",
            description = "Print the names of all roles.",
            footer = {"", "Example:", "  paxoskv role list"})
    int list(@Mixin EndpointOptions endpoints) {
        try (PaxosKvClient client = endpoints.client()) {
            return admin.print(client.auth().roles());
        }
    }

    @Command(
            name = "get",
            description = "Print the permissions of a role.",
            footer = {"", "Example:", "  paxoskv role get app"})
    int get(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        RoleInfo role =
                AdminCalls.read(endpoints, AuthCalls.role(name), RoleInfo.class).value();
        return admin.print(role.permissions().stream().map(RoleCommand::line).toList());
    }

    private static String line(RoleInfo.Permission permission) {
        String access = permission.access();
        if (permission.key() != null) {
            return access + " " + OneLine.of(permission.key());
        }
        Bytes start = Objects.requireNonNullElse(permission.start(), Bytes.EMPTY);
        Bytes end = permission.end();
        if (end == null && start.text().equals(FIRST_KEY)) {
            return access + " all keys";
        }
        return access + " from '" + OneLine.of(start) + "'"
                + (end == null ? "" : " to before '" + OneLine.of(end) + "'");
    }
}
