package dev.paxoskv.node.cli.users;

import static dev.paxoskv.node.cli.users.AdminCalls.checked;
import static dev.paxoskv.node.cli.users.AdminCalls.subject;

import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Permissions;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.usage.PrefixOption;
import java.util.List;
import java.util.Locale;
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
        footer = """
                The JSON of a change has the fields 'role' and 'auth_revision'.

                Examples:
                  paxoskv role add app
                  paxoskv role grant-permission app readwrite --prefix app/
                  paxoskv user grant-role alice app
                """)
public final class RoleCommand {
    private final Console console;
    private final AdminCalls admin;

    public RoleCommand(Console console) {
        this.console = console;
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
    int add(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the role.") String name) {
        return admin.change(endpoints, output, AuthCalls.addRole(name), "created role " + name, subject("role", name));
    }

    @Command(
            name = "delete",
            description = "Delete a role, and revoke it from all users.",
            footer = {"", "Example:", "  paxoskv role delete app"})
    int delete(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the role.") String name) {
        return admin.change(
                endpoints, output, AuthCalls.deleteRole(checked(name)), "deleted role " + name, subject("role", name));
    }

    @Command(
            name = "grant-permission",
            customSynopsis = {
                "paxoskv role grant-permission [OPTION...] NAME ACCESS",
                "         (KEY | --prefix=PREFIX | --start=KEY [--end=KEY])"
            },
            description = "Permit a role to read or write keys.",
            footer = {"", "Example:", "  paxoskv role grant-permission app readwrite --prefix app/"})
    int grantPermission(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the role.") String name,
            @Parameters(index = "1", paramLabel = "ACCESS", description = "read, write or readwrite.") Access access,
            @Parameters(index = "2", arity = "0..1", paramLabel = "KEY", description = "One key.") @Nullable String key,
            @Mixin Keys keys) {
        Call call = AuthCalls.grantPermission(checked(name), access.name().toLowerCase(Locale.ROOT));
        return admin.change(endpoints, output, keys.addTo(call, key), "updated role " + name, subject("role", name));
    }

    @Command(
            name = "revoke-permission",
            customSynopsis = {
                "paxoskv role revoke-permission [OPTION...] NAME",
                "         (KEY | --prefix=PREFIX | --start=KEY [--end=KEY])"
            },
            description = "Remove a permission from a role. The keys must be given as they were granted.",
            footer = {"", "Example:", "  paxoskv role revoke-permission app --prefix app/"})
    int revokePermission(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the role.") String name,
            @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "One key.") @Nullable String key,
            @Mixin Keys keys) {
        Call call = AuthCalls.revokePermission(checked(name));
        return admin.change(endpoints, output, keys.addTo(call, key), "updated role " + name, subject("role", name));
    }

    @Command(
            name = "list",
            description = "Print the names of all roles.",
            footer = {"", "Example:", "  paxoskv role list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        return admin.list(endpoints, output, client -> client.auth().roles());
    }

    @Command(name = "get", description = "Print the permissions of a role.", footer = """
                    Each line says whether the permission is for one key, a prefix, a range or all keys:

                      readwrite prefix 'app/'
                      read key 'config'
                      read keys from 'log/a' to before 'log/m'

                    In JSON, a permission for a prefix has the field 'prefix' in addition to 'start' and 'end'. With \
                    -o raw, each line has the access, one of the words 'key', 'prefix', 'range' and 'all', the first \
                    key, and the end of a range.

                    Examples:
                      paxoskv role get app
                    """)
    int get(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the role.") String name) {
        Received<RoleInfo> role = AdminCalls.read(endpoints, AuthCalls.role(name), RoleInfo.class);
        List<RoleInfo.Permission> permissions = role.value().permissions();
        if (output.isRaw()) {
            permissions.forEach(each -> Output.printRow(console, Permissions.columns(each)));
        } else {
            Permissions.markPrefixes(role.each(RoleInfo::permissions));
            output.printStored(
                    console, permissions.stream().map(RoleCommand::line).toList(), role::json);
        }
        return ExitCode.OK;
    }

    private static String line(RoleInfo.Permission permission) {
        return permission.access() + " " + Permissions.text(permission);
    }
}
