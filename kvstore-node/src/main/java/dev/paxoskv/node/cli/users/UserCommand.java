package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.login.Credentials;
import dev.paxoskv.node.cli.login.NewPasswordOptions;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv user}: the commands for users. */
@Command(
        name = "user",
        description = "Manage users.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  paxoskv user add alice", "  paxoskv user list"})
public final class UserCommand {
    private final Console console;
    private final AuthClient client;

    public UserCommand(Console console) {
        this.console = console;
        client = new AuthClient(console);
    }

    @Command(
            name = "add",
            description = "Create a user. Without a password, the terminal asks for it twice.",
            footer = {
                "",
                "A colon belongs to the name with --new-password-file, --new-user-password or --no-password.",
                "",
                "Examples:",
                "  paxoskv user add alice",
                "  paxoskv user add team:ann --new-password-file password.txt"
            })
    int add(
            @Mixin EndpointOptions endpoints,
            @Mixin NewPasswordOptions source,
            @Parameters(paramLabel = "NAME[:PASSWORD]") String user,
            @Option(names = "--no-password", description = "The user logs in with a client certificate only.")
                    boolean withoutPassword) {
        if (withoutPassword && source.hasPassword()) {
            throw new CommandFailure(ExitCode.USAGE, "--no-password cannot be combined with a new password");
        }
        ObjectNode body = Json.object();
        if (withoutPassword) {
            body.put("name", user); // names of other issuers have colons: oidc:alice
        } else if (source.hasPassword() || !user.contains(":")) {
            body.put("name", user).put("password", source.read(console, user));
        } else {
            Credentials split = Credentials.split(user);
            body.put("name", split.user()).put("password", split.password());
        }
        String done = "created user " + body.path("name").asText();
        return client.change(endpoints, "POST", AuthClient.AUTH + "/users", body, done);
    }

    @Command(
            name = "delete",
            description = "Delete a user.",
            footer = {"", "Example:", "  paxoskv user delete alice"})
    int delete(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return client.change(endpoints, "DELETE", AuthClient.user(name), "deleted user " + name);
    }

    @Command(
            name = "passwd",
            description = "Change the password of a user. This ends the logins of the user.",
            footer = {
                "",
                "Examples:",
                "  paxoskv user passwd alice",
                "  paxoskv user passwd alice --new-password-file password.txt"
            })
    int passwd(
            @Mixin EndpointOptions endpoints,
            @Mixin NewPasswordOptions source,
            @Parameters(paramLabel = "NAME[:PASSWORD]") String user) {
        boolean isName =
                source.hasPassword() || source.readsStandardInput() || !user.contains(":") || isName(endpoints, user);
        Credentials changed = isName ? new Credentials(user, source.read(console, user)) : Credentials.split(user);
        return client.change(
                endpoints,
                "PUT",
                AuthClient.user(changed.user()) + "/password",
                Json.object().put("password", changed.password()),
                "changed the password of user " + changed.user());
    }

    /**
     * Returns whether an argument with a colon is a name, and not NAME:PASSWORD. Fails if it can be both. It reads the list
     * of all users, because a request for this one would put a password into a URL and into the audit log.
     */
    private static boolean isName(EndpointOptions endpoints, String argument) {
        String first = Credentials.split(argument).user();
        List<String> meant = new ArrayList<>();
        for (JsonNode user :
                AuthClient.read(endpoints, AuthClient.AUTH + "/users").path("users")) {
            if ((argument + ":").startsWith(user.asText() + ":")) {
                meant.add(user.asText());
            }
        }
        if (meant.isEmpty() || meant.equals(List.of(first))) {
            return false;
        }
        if (meant.equals(List.of(argument))) {
            return true;
        }
        throw new CommandFailure(
                ExitCode.USAGE,
                "the colon is ambiguous, because the argument starts with the user '" + String.join("' and '", meant)
                        + "'; give only the name, and the password with --new-password-file FILE");
    }

    @Command(
            name = "grant-role",
            description = "Grant a role to a user. The role 'root' permits everything.",
            footer = {"", "Example:", "  paxoskv user grant-role alice app"})
    int grantRole(
            @Mixin EndpointOptions endpoints,
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1", paramLabel = "ROLE") String role) {
        String path = AuthClient.user(name) + "/roles/" + RestPaths.escape(role);
        return client.change(endpoints, "PUT", path, "granted role " + role + " to user " + name);
    }

    @Command(
            name = "revoke-role",
            description = "Revoke a role from a user.",
            footer = {"", "Example:", "  paxoskv user revoke-role alice app"})
    int revokeRole(
            @Mixin EndpointOptions endpoints,
            @Parameters(index = "0", paramLabel = "NAME") String name,
            @Parameters(index = "1", paramLabel = "ROLE") String role) {
        String path = AuthClient.user(name) + "/roles/" + RestPaths.escape(role);
        return client.change(endpoints, "DELETE", path, "revoked role " + role + " from user " + name);
    }

    @Command(
            name = "list",
            description = "Print the names of all users.",
            footer = {"", "Example:", "  paxoskv user list"})
    int list(@Mixin EndpointOptions endpoints) {
        return client.printNames(endpoints, AuthClient.AUTH + "/users", "users");
    }

    @Command(
            name = "get",
            description = "Print the roles of a user.",
            footer = {"", "Example:", "  paxoskv user get alice"})
    int get(@Mixin EndpointOptions endpoints, @Parameters(paramLabel = "NAME") String name) {
        return client.printNames(endpoints, AuthClient.user(name), "roles");
    }
}
