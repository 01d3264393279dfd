package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.Answer;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.Json;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.RestClient;
import dev.paxoskv.node.cli.client.RestPaths;
import dev.paxoskv.node.cli.console.Console;
import dev.paxoskv.node.cli.console.ExitCode;
import dev.paxoskv.node.cli.console.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv get KEY}: prints one value, or the keys and values of a prefix. */
@Command(
        name = "get",
        description = "Print the value of a key: the raw bytes without a trailing newline. Exit code 3 if the key"
                + " does not exist.",
        footer = {
            "",
            "Examples:",
            "  paxoskv get greeting",
            "  paxoskv get greeting --revision 7 -o json   # an old value, with its revisions",
            "  paxoskv get greeting --at -2m               # the value two minutes ago",
            "  paxoskv get --prefix app/                   # key, tab and value of every key that starts with app/"
        })
public final class GetCommand extends ClientCommand {
    @Mixin
    private ReadOptions read = new ReadOptions();

    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(
            names = "--prefix",
            description = "Print all keys that start with KEY and their values, one on a line: key, tab, value."
                    + " Control characters and backslashes are escaped.")
    private boolean prefix;

    @Mixin
    private Output output = new Output();

    public GetCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            if (prefix) {
                KeyPages.read(client, read.query(client, console), key, false, Long.MAX_VALUE, this::print);
                return ExitCode.OK;
            }
            Answer answer = client.read(RestPaths.ofKey(key) + read.query(client, console));
            if (output.isRaw() || (output.isText() && !output.isWide())) {
                console.out().writeBytes(answer.body());
            } else {
                print(described(answer));
            }
        }
        return ExitCode.OK;
    }

    private boolean print(JsonNode item) {
        if (output.isRaw()) {
            Output.printBytes(console, Json.bytesOf(item, "value"));
        } else {
            output.print(console, line(item), "", () -> item);
        }
        return !console.out().checkError();
    }

    private String line(JsonNode item) {
        String revisions = output.isWide() ? OneLine.revisions(item) : "";
        return OneLine.of(item, "key") + revisions + "\t" + OneLine.of(item, "value");
    }

    private ObjectNode described(Answer answer) {
        ObjectNode json = Json.object();
        json.put("key", key);
        Json.putBytes(json, "value", answer.body());
        json.put("create_revision", answer.header("X-KV-Create-Revision"));
        json.put("mod_revision", answer.modRevision());
        json.put("version", answer.header("X-KV-Version"));
        if (!answer.header("X-KV-Lease").isEmpty()) {
            json.put("lease", answer.header("X-KV-Lease"));
        }
        json.put("revision", answer.header("X-KV-Revision"));
        return json;
    }
}
