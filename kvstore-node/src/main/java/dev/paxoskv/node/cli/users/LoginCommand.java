package dev.paxoskv.node.cli.users;

import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.UserPassword;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv login}: prints a token. */
@Command(
        name = "login",
        description = "Log in and print a token, which is valid for 5 minutes by default.",
        footer = """
                Examples:
                  paxoskv login --user alice
                  export PAXOSKV_TOKEN=$(paxoskv login --user root)   # for all later commands
                """)
public final class LoginCommand extends ClientCommand {
    @Mixin
    private Output output = new Output();

    public LoginCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        UserPassword credentials = endpoints.credentials();
        Call call = AuthCalls.login(credentials.user(), credentials.password());
        try (RestClient client = endpoints.connect()) {
            Received<AuthWire.Token> login = Received.of(client.send(call), AuthWire.Token.class);
            output.print(console, List.of(login.value().token()), login::json);
        }
        return ExitCode.OK;
    }
}
