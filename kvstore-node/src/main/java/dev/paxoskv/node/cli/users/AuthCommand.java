package dev.paxoskv.node.cli.users;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv auth}: decides whether clients have to log in. */
@Command(
        name = "auth",
        description = "Enable or disable authentication, or show whether it is enabled.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Before you enable it, create the user root and grant it the role root:",
            "  paxoskv user add root",
            "  paxoskv user grant-role root root",
            "  paxoskv auth enable"
        })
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
    int enable(@Mixin EndpointOptions endpoints) {
        return admin.change(endpoints, AuthCalls.enable(true), "authentication enabled");
    }

    @Command(
            name = "disable",
            description = "Let clients do everything without a login.",
            footer = {"", "Example:", "  paxoskv auth disable --user root"})
    int disable(@Mixin EndpointOptions endpoints) {
        return admin.change(endpoints, AuthCalls.enable(false), "authentication disabled");
    }

    @Command(
            name = "status",
            description = "Show whether clients have to log in.",
            footer = {"", "Example:", "  paxoskv auth status"})
    int status(@Mixin EndpointOptions endpoints) {
        try (PaxosKvClient client = endpoints.client()) {
            console.out().println("authentication " + (client.auth().isEnabled() ? "enabled" : "disabled"));
        }
        return ExitCode.OK;
    }
}
