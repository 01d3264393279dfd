package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Permissions;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv whoami}. */
@Command(name = "whoami", description = "Show your user, its roles and its permissions.", footer = """
                The permissions have the format of 'paxoskv role get'.

                Examples:
                  paxoskv whoami --user alice
                """)
public final class WhoamiCommand extends ClientCommand {

    @Mixin
    private Output output = new Output();

    public WhoamiCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            Received<AuthWire.Me> answer = Received.of(client.send(AuthCalls.ME), AuthWire.Me.class);
            AuthWire.Me me = answer.value();
            Permissions.markPrefixes(answer.each(AuthWire.Me::permissions));
            output.print(console, describe(me), Objects.requireNonNullElse(me.user(), ""), answer::json);
        }
        return ExitCode.OK;
    }

    private static String describe(AuthWire.Me me) {
        ArrayNode roles = OutputJson.object().arrayNode();
        me.roles().forEach(roles::add);
        List<String> lines = new ArrayList<>();
        lines.add(
                me.authEnabled() ? Cells.text(me.user()) + ", with the roles " + roles : "authentication is disabled");
        if (me.administrator()) {
            lines.add(
                    me.clusterAdministrator()
                            ? "may do everything"
                            : "may do everything, but needs the certificate of root to change members, users and quotas");
        } else {
            me.permissions()
                    .forEach(permission ->
                            lines.add(Cells.text(permission.access()) + "\t" + Permissions.text(permission)));
        }
        return String.join("\n", lines);
    }
}
