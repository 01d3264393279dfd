package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.usage.PrefixOption;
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
        footer = {
            "",
            "Example:",
            "  paxoskv role add app",
            "  paxoskv role grant-permission app readwrite --prefix app/",
            "  paxoskv user grant-role alice app"
        })
public final class RoleCommand {
    private static final String FIRST_KEY = "\0";

    private final Console console;
    private final AuthClient client;

    public RoleCommand(Console console) {
        this.console = console;
        client = new AuthClient(console);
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

        RestPaths.Query query(@Nullable String key) {
            if (key == null && prefix == null && start == null) {
                throw new CommandFailure(ExitCode.USAGE, "no keys: give KEY, --prefix, or --start and --end");
            }
            return new RestPaths.Query()
                    .with("key", PrefixOption.key(key, prefix))
                    .with("prefix", PrefixOption.prefix(key, prefix))
                    .with("start", start)
                    .with("end", end);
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
        ObjectNode body = Json.object().put("name", name);
        return client.change(endpoints, "POST", AuthClient.AUTH + "/roles", body, "created role " + name);
    }

    @Command(
            name = "delete",
            description = "Delete a role, and revoke it from all users.",
            footer = {"", "Example:", "  paxoskv role delete app"})
    int delete(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return client.change(endpoints, "DELETE", AuthClient.role(name), "deleted role " + name);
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
        String query = keys.query(key)
                .with("access", access.name().toLowerCase(Locale.ROOT))
                .toString();
        return client.change(endpoints, "PUT", AuthClient.role(name) + "/permissions" + query, "updated role " + name);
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
        String path = AuthClient.role(name) + "/permissions" + keys.query(key);
        return client.change(endpoints, "DELETE", path, "updated role " + name);
    }

    @Command(
            name = "list",
            description = "Print the names of all roles.",
            footer = {"", "Example:", "  paxoskv role list"})
    int list(@Mixin EndpointOptions endpoints) {
        return client.printNames(endpoints, AuthClient.AUTH + "/roles", "roles");
    }

    @Command(
            name = "get",
            description = "Print the permissions of a role.",
            footer = {"", "Example:", "  paxoskv role get app"})
    int get(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        AuthClient.read(endpoints, AuthClient.role(name))
                .path("permissions")
                .forEach(permission -> console.out().println(line(permission)));
        return ExitCode.OK;
    }

    private static String line(JsonNode permission) {
        String access = permission.path("access").asText();
        if (permission.has("key") || permission.has("key_base64")) {
            return access + " " + OneLine.of(permission, "key");
        }
        boolean ends = permission.has("end") || permission.has("end_base64");
        if (!ends && permission.path("start").asText().equals(FIRST_KEY)) {
            return access + " all keys";
        }
        return access + " from '" + OneLine.of(permission, "start") + "'"
                + (ends ? " to before '" + OneLine.of(permission, "end") + "'" : "");
    }
}
