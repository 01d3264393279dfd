package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.model.TxnResult;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.client.Received;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.platform.input.JsonInput;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv txn FILE}: runs a transaction of conditions and operations, in the format of REST v1. */
@Command(name = "txn", description = "Run a transaction, and print its result as JSON.", footer = """
                The transaction is a JSON object with the lists 'compare', 'success' and 'failure', as in the REST \
                API. If all conditions of 'compare' hold, the operations of 'success' run. Otherwise the operations \
                of 'failure' run, and the command exits with 4.

                A condition has a 'key' and exactly one of the fields 'version', 'create_revision', 'mod_revision', \
                'lease' and 'value'. Its 'operator' is '=' (the default), '!=', '<' or '>'. For a key that does not \
                exist, the numbers are 0, and a condition on the value never holds.

                The operations run in order and in one revision. Each is one of these:

                - 'put' has a 'key' and a 'value', and can have a 'lease'.
                - 'delete' has a 'key', a 'prefix', or 'start' and 'end'.
                - 'get' selects keys like 'delete', and can have 'limit' (default: 1000) and 'keys_only'.

                Examples:
                  paxoskv txn change.json
                  paxoskv txn - <<'END'
                  {"compare": [{"key": "color", "value": "red", "operator": "!="}],
                   "success": [{"put": {"key": "color", "value": "red"}},
                               {"delete": {"prefix": "old/"}}],
                   "failure": [{"get": {"key": "color"}}]}
                  END
                """)
public final class TxnCommand extends ClientCommand {
    /** Far above the limit of a node; limits the memory of this command. */
    private static final int MAX_CHARS = 16 << 20;

    /** The parser remembers the names in an object, to find one that is there twice. */
    private static final int MAX_FIELDS = 100;

    @Parameters(paramLabel = "FILE", description = "The file with the transaction; '-' reads standard input.")
    private String file = "";

    @Mixin
    private ExactlyOnceOption once = new ExactlyOnceOption();

    @Mixin
    private Output output = new Output();

    public TxnCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        byte[] body = read();
        try (RestClient client = once.connect(endpoints)) {
            Answer answer = client.send(KeyCalls.txn(body));
            Received<TxnResult> result = Received.of(answer, TxnResult.class);
            output.print(console, List.of(OutputJson.print(result.json())), result::json);
            return result.value().succeeded() ? ExitCode.OK : ExitCode.CONFLICT;
        }
    }

    private byte[] read() {
        TextInput input = new TextInput(console, file);
        String text = input.read(MAX_CHARS, ExitCode.ERROR);
        if (text.isBlank()) {
            throw new CommandFailure(ExitCode.ERROR, input.name() + " is empty; expected a transaction in JSON");
        }
        try (JsonParser parser = JsonInput.parser(new StringReader(text))) {
            String defect = defect(parser);
            if (!defect.isEmpty()) {
                int line = parser.currentLocation().getLineNr();
                throw new CommandFailure(ExitCode.ERROR, input.name() + ", line " + line + ": " + defect);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, input.describe(e));
        }
        return text.getBytes(UTF_8);
    }

    /** Returns what is wrong with the JSON, or the empty string. The node checks the fields. */
    private static String defect(JsonParser parser) throws IOException {
        try {
            boolean ended = false;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (ended) {
                    return "something else follows the transaction";
                }
                if (token == JsonToken.FIELD_NAME && parser.getParsingContext().getEntryCount() > MAX_FIELDS) {
                    return "an object has more than " + MAX_FIELDS + " fields";
                }
                String defect = token == JsonToken.VALUE_STRING ? JsonInput.defectOf(parser.getText()) : "";
                if (!defect.isEmpty()) {
                    return "a string " + defect;
                }
                ended = parser.getParsingContext().inRoot();
            }
            return "";
        } catch (JsonProcessingException e) {
            return "invalid JSON: " + JsonInput.cause(e);
        }
    }
}
