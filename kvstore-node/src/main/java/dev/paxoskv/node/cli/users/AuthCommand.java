package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv auth}: decides whether clients have to log in. */
@Command(
        name = "auth",
        description = "Enable or disable authentication, or show whether it is enabled.",
        synopsisSubcommandLabel = "COMMAND",
        footer = """
                Before you enable authentication, create the user 'root' and grant it the role 'root'.

                The JSON of a change has the fields 'enabled' and 'auth_revision'.

                Examples:
                  paxoskv user add root
                  paxoskv user grant-role root root
                  paxoskv auth enable
                """)
public final class AuthCommand {
    private final Console console;
    private final AdminCalls admin;

    public AuthCommand(Console console) {
        this.console = console;
        admin = new AdminCalls(console);
    }

    @Command(
            name = "enable",
            description = "Require a login from all clients.",
            footer = {"", "Example:", "  paxoskv auth enable --user root"})
    int enable(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        return change(endpoints, output, true);
    }

    @Command(
            name = "disable",
            description = "Let clients do everything without a login.",
            footer = {"", "Example:", "  paxoskv auth disable --user root"})
    int disable(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        return change(endpoints, output, false);
    }

    @Command(
            name = "status",
            description = "Show whether clients have to log in.",
            footer = {"", "Example:", "  paxoskv auth status"})
    int status(@Mixin EndpointOptions endpoints, @Mixin Output output) {
        Received<Boolean> enabled =
                Received.from(endpoints, client -> client.auth().isEnabled());
        output.print(console, text(enabled.value()), enabled.value().toString(), enabled::json);
        return ExitCode.OK;
    }

    private int change(EndpointOptions endpoints, Output output, boolean enabled) {
        ObjectNode subject = OutputJson.object().put("enabled", enabled);
        return admin.change(endpoints, output, AuthCalls.enable(enabled), text(enabled), subject);
    }

    private static String text(boolean enabled) {
        return "authentication " + (enabled ? "enabled" : "disabled");
    }
}
