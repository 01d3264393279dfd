package dev.paxoskv.node.cli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.client.internal.http.Answer;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.cli.usage.Quantities;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv put KEY VALUE}: writes one key. */
@Command(
        name = "put",
        customSynopsis = "paxoskv put [OPTION...] KEY (VALUE | --file=FILE)",
        description = "Write the value of a key.",
        footer = """
                The value comes from the argument, from standard input ('-'), or from a file. If the value starts \
                with a dash, put '--' before the key. With -o raw, the command prints only the new revision.

                Examples:
                  paxoskv put greeting hello
                  paxoskv put greeting --file hello.txt
                  date | paxoskv put greeting -
                  paxoskv put -- greeting -5              # a value that starts with a dash
                  paxoskv put weight 7 --if-absent        # exit code 4 if the key exists
                  paxoskv put workers/a alive --ttl 30s
                """)
public final class PutCommand extends ClientCommand {
    /** Far above the limit of a node (which answers 413); limits only the memory of this command. */
    private static final int MAX_VALUE_BYTES = 64 << 20;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value; '-' reads standard input.")
    private @Nullable String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from this file, byte for byte.")
    private @Nullable TextInput file;

    @ArgGroup(exclusive = true)
    private Condition condition = new Condition();

    @ArgGroup(exclusive = true)
    private Expiry expiry = new Expiry();

    @Mixin
    private Output output = new Output();

    @Mixin
    private ExactlyOnceOption once = new ExactlyOnceOption();

    public PutCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        byte[] bytes = valueBytes();
        try (RestClient client = once.connect(endpoints)) {
            Call call = KeyCalls.expiring(KeyArgument.calls(key).put(bytes), expiry.lease, expiry.ttl);
            print(client.send(condition.addTo(call)));
        }
        return ExitCode.OK;
    }

    private void print(Answer answer) {
        String revision = answer.modRevision();
        output.print(
                console,
                "written at revision " + revision,
                revision,
                () -> OutputJson.object()
                        .put("key", key)
                        .put("mod_revision", revision)
                        .put("version", answer.header("X-KV-Version")));
    }

    private byte[] valueBytes() {
        if (value != null && file != null) {
            throw new CommandFailure(ExitCode.USAGE, "give the value as an argument or with --file, not both");
        }
        if (file != null) {
            return bytes(file);
        }
        if (value == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "the value is missing: give VALUE, '-' for standard input, or --file FILE");
        }
        return value.equals(TextInput.STANDARD_INPUT) ? bytes(new TextInput(console, value)) : value.getBytes(UTF_8);
    }

    private static byte[] bytes(TextInput input) {
        try (InputStream in = input.bytes()) {
            return limited(in, input.name());
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, input.describe(e));
        }
    }

    private static byte[] limited(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(MAX_VALUE_BYTES + 1);
        if (bytes.length > MAX_VALUE_BYTES) {
            throw new CommandFailure(ExitCode.ERROR, name + " is larger than " + MAX_VALUE_BYTES + " bytes");
        }
        return bytes;
    }

    /** The condition of a write: the revision of the version to replace, or that the key does not exist. */
    static final class Condition {
        @Option(
                names = "--if-revision",
                paramLabel = "N",
                description = "Write only if the key was last written in revision N, else exit with code 4.")
        private @Nullable Long revision;

        @Option(names = "--if-absent", description = "Write only if the key does not exist, else exit with code 4.")
        private boolean absent;

        Call addTo(Call call) {
            return absent ? KeyCalls.ifExists(call, false) : RevisionCondition.addTo(call, revision);
        }
    }

    /** When the key is deleted automatically. */
    static final class Expiry {
        @Option(names = "--lease", paramLabel = "ID", description = "Delete the key when this lease ends.")
        private @Nullable String lease;

        @Option(
                names = "--ttl",
                paramLabel = "DURATION",
                converter = Quantities.Seconds.class,
                description = "Delete the key after this time, such as 30s or 1h. The key gets a lease of its own.")
        private @Nullable Long ttl;
    }
}
