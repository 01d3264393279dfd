package dev.paxoskv.node.cli.insight;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv whoami}. */
@Command(
        name = "whoami",
        description = "Show your user, its roles and its permissions.",
        footer = {"", "Examples:", "  paxoskv whoami --user alice"})
public final class WhoamiCommand extends ClientCommand {

    @Mixin
    private Output output = new Output();

    public WhoamiCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            JsonNode me = Json.objectOf(client.read("/api/v1/auth/me"));
            output.print(console, describe(me), me.path("user").asText(), () -> me);
        }
        return ExitCode.OK;
    }

    private static String describe(JsonNode me) {
        List<String> lines = new ArrayList<>();
        lines.add(
                me.path("auth_enabled").asBoolean()
                        ? Cells.text(me, "user") + ", with the roles " + me.path("roles")
                        : "authentication is disabled");
        if (me.path("administrator").asBoolean()) {
            lines.add(
                    me.path("cluster_administrator").asBoolean()
                            ? "may do everything"
                            : "may do everything, but needs the certificate of root to change members, users and quotas");
        } else {
            me.path("permissions")
                    .forEach(permission -> lines.add(Cells.text(permission, "access") + "\t" + keys(permission)));
        }
        return String.join("\n", lines);
    }

    private static String keys(JsonNode permission) {
        if (permission.has("key") || permission.has("key_base64")) {
            return Cells.text(permission, "key");
        }
        boolean ends = permission.has("end") || permission.has("end_base64");
        return "from " + Cells.text(permission, "start") + (ends ? " before " + Cells.text(permission, "end") : " on");
    }
}
