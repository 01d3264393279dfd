package dev.paxoskv.node.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.login.Credentials;
import picocli.CommandLine.Command;

/** {@code paxoskv login}: prints a token. */
@Command(
        name = "login",
        description = "Log in and print a token, which is valid for 5 minutes.",
        footer = {"", "Example:", "  paxoskv login --user alice"})
public final class LoginCommand extends ClientCommand {
    public LoginCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Credentials credentials = endpoints.credentials();
        ObjectNode body = Json.object().put("user", credentials.user()).put("password", credentials.password());
        JsonNode answer = AuthClient.write(endpoints, "POST", AuthClient.AUTH + "/login", body);
        console.out().println(answer.path("token").asText());
        return ExitCode.OK;
    }
}
