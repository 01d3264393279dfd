package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv get KEY}: prints one value, or the keys and values of a prefix. */
@Command(name = "get", description = "Print the value of a key.", footer = """
                The command prints the raw bytes without a trailing newline. It exits with 3 if the key does not \
                exist.

                With --prefix, it reads all keys at one revision. The table then escapes control characters, \
                formatting characters and backslashes, and shows text that is not UTF-8 as '\\base64:...'.

                Examples:
                  paxoskv get greeting
                  paxoskv get greeting --revision 7 -o json   # an old value, with its revisions
                  paxoskv get greeting --at -2m               # the value two minutes ago
                  paxoskv get --prefix app/                   # all keys that start with app/
                  paxoskv get /registry/namespaces/default --decode   # a Kubernetes object
                """)
public final class GetCommand extends ClientCommand {
    @Mixin
    private ReadFlags read = new ReadFlags();

    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(
            names = "--prefix",
            description = "Print all keys that start with KEY. Each line has a key, a tab and the value.")
    private boolean prefix;

    @Mixin
    private Output output = new Output();

    @Mixin
    private DecodeOptions decode = new DecodeOptions();

    public GetCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        try (RestClient client = endpoints.connect()) {
            if (prefix) {
                KeyPages.read(
                        console,
                        client,
                        read.call(KeyCalls.LIST, client, console),
                        key,
                        false,
                        Long.MAX_VALUE,
                        this::print);
                return ExitCode.OK;
            }
            Answer answer = client.send(read.call(KeyArgument.calls(key).get(), client, console));
            if (decode.isOn(output)) {
                decode.print(
                        console, output, "", answer.body(), described(answer).json());
            } else if (output.isRaw() || (output.isText() && !output.isWide())) {
                console.out().writeBytes(answer.body());
            } else {
                print(described(answer));
            }
        }
        return ExitCode.OK;
    }

    private boolean print(Received<Entry> item) {
        Entry entry = item.value();
        if (decode.isOn(output)) {
            decode.print(console, output, heading(entry), entry.value().toByteArray(), item.json());
        } else if (output.isRaw()) {
            Output.printBytes(console, entry.value().toByteArray());
        } else {
            output.printWithValues(
                    console, heading(entry), List.of(entry.value().toByteArray()), item::json);
        }
        return !console.out().checkError();
    }

    private String heading(Entry entry) {
        String revisions =
                output.isWide() ? OneLine.revisions(entry.modRevision(), entry.version(), entry.lease()) : "";
        return OneLine.of(entry.key()) + revisions;
    }

    private Received<Entry> described(Answer answer) {
        Entry entry = answer.entry(Bytes.of(key));
        return new Received<>(entry, OutputJson.of(entry).put("revision", answer.header("X-KV-Revision")));
    }
}
