package dev.paxoskv.node.cli.users;

import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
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
        UserPassword credentials = endpoints.credentials();
        Call call = AuthCalls.login(credentials.user(), credentials.password());
        try (RestClient client = endpoints.connect()) {
            console.out().println(client.send(call, AuthWire.Token.class).token());
        }
        return ExitCode.OK;
    }
}
