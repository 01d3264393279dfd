package dev.paxoskv.node.cli.users;

import static dev.paxoskv.node.cli.users.AdminCalls.checked;
import static dev.paxoskv.node.cli.users.AdminCalls.subject;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.login.NewPasswordOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv user}: the commands for users. */
@Command(name = "user", description = "Manage users.", synopsisSubcommandLabel = "COMMAND", footer = """
                The JSON of a change has the fields 'user' and 'auth_revision'.

                Examples:
                  paxoskv user add alice
                  paxoskv user list
                """)
public final class UserCommand {
    private final Console console;
    private final AdminCalls admin;

    public UserCommand(Console console) {
        this.console = console;
        admin = new AdminCalls(console);
    }

    @Command(
            name = "add",
            description = "Create a user. Without a password, the terminal asks for it twice.",
            footer = """
                    In a script, give the password as NAME:PASSWORD, with --new-password-file or \
                    --new-user-password, or on standard input with --interactive=false. With --new-password-file, \
                    --new-user-password or --no-password, a colon is a part of the name.

                    Examples:
                      paxoskv user add alice
                      paxoskv user add team:ann --new-password-file password.txt
                    """)
    int add(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Mixin NewPasswordOptions source,
            @Parameters(
                            paramLabel = "NAME[:PASSWORD]",
                            description = "The name of the user, and optionally the new password.")
                    String user,
            @Option(
                            names = "--no-password",
                            description =
                                    "Create a user without a password, who logs in with a client certificate or a token.")
                    boolean withoutPassword) {
        if (withoutPassword && source.hasPassword()) {
            throw new CommandFailure(ExitCode.USAGE, "--no-password cannot be combined with a new password");
        }
        if (withoutPassword) {
            return create(endpoints, output, user, null); // names of other issuers have colons: oidc:alice
        }
        if (source.hasPassword() || !user.contains(":")) {
            return create(endpoints, output, user, source.read(console, user));
        }
        UserPassword split = UserPassword.split(user);
        return create(endpoints, output, split.user(), split.password());
    }

    private int create(EndpointOptions endpoints, Output output, String name, @Nullable String password) {
        return admin.change(
                endpoints, output, AuthCalls.addUser(name, password), "created user " + name, subject("user", name));
    }

    @Command(
            name = "delete",
            description = "Delete a user.",
            footer = {"", "Example:", "  paxoskv user delete alice"})
    int delete(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name) {
        return admin.change(
                endpoints, output, AuthCalls.deleteUser(checked(name)), "deleted user " + name, subject("user", name));
    }

    @Command(
            name = "passwd",
            description = "Change the password of a user. This ends the logins of the user.",
            footer = """
                    In a script, give the password as NAME:PASSWORD, with --new-password-file or \
                    --new-user-password, or on standard input with --interactive=false. With --new-password-file or \
                    --new-user-password, a colon is a part of the name.

                    Examples:
                      paxoskv user passwd alice
                      paxoskv user passwd alice --new-password-file password.txt
                    """)
    int passwd(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Mixin NewPasswordOptions source,
            @Parameters(
                            paramLabel = "NAME[:PASSWORD]",
                            description = "The name of the user, and optionally the new password.")
                    String user) {
        boolean isName =
                source.hasPassword() || source.readsStandardInput() || !user.contains(":") || isName(endpoints, user);
        UserPassword changed = isName ? new UserPassword(user, source.read(console, user)) : UserPassword.split(user);
        return admin.change(
                endpoints,
                output,
                AuthCalls.setPassword(checked(changed.user()), changed.password()),
                "changed the password of user " + changed.user(),
                subject("user", changed.user()));
    }

    /**
     * Returns whether an argument with a colon is a name, and not NAME:PASSWORD. Fails if it can be both. It reads the list
     * of all users, because a request for this one would put a password into a URL and into the audit log.
     */
    private static boolean isName(EndpointOptions endpoints, String argument) {
        String first = UserPassword.split(argument).user();
        List<String> meant = names(endpoints).stream()
                .filter(user -> (argument + ":").startsWith(user + ":"))
                .toList();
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
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user.") String name,
            @Parameters(index = "1", paramLabel = "ROLE", description = "The name of the role.") String role) {
        return admin.change(
                endpoints,
                output,
                AuthCalls.grantRole(checked(name), checked(role)),
                "granted role " + role + " to user " + name,
                subject("user", name).put("role", role));
    }

    @Command(
            name = "revoke-role",
            description = "Revoke a role from a user.",
            footer = {"", "Example:", "  paxoskv user revoke-role alice app"})
    int revokeRole(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user.") String name,
            @Parameters(index = "1", paramLabel = "ROLE", description = "The name of the role.") String role) {
        return admin.change(
                endpoints,
                output,
                AuthCalls.revokeRole(checked(name), checked(role)),
                "revoked role " + role + " from user " + name,
                subject("user", name).put("role", role));
    }

    @Command(
            name = "list",
            description = "Print the names of all users.",
            footer = {"", "Example:", "  paxoskv user list"})
    int list(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        return admin.list(endpoints, output, client -> client.auth().users());
    }

    private static List<String> names(EndpointOptions endpoints) {
        try (PaxosKvClient client = endpoints.client()) {
            return client.auth().users();
        }
    }

    @Command(
            name = "get",
            description = "Print the roles of a user.",
            footer = {"", "Example:", "  paxoskv user get alice"})
    int get(
            @Mixin EndpointOptions endpoints,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name) {
        Received<UserInfo> user = AdminCalls.read(endpoints, AuthCalls.user(name), UserInfo.class);
        output.printNames(console, user.value().roles(), user::json);
        return ExitCode.OK;
    }
}
