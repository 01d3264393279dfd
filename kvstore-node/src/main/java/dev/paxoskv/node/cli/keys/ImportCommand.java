package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.CountedInput;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.platform.input.TextReader;
import dev.paxoskv.node.tools.imports.ExportFormat;
import dev.paxoskv.node.tools.imports.ExportReader;
import dev.paxoskv.node.tools.imports.ImportBatches;
import dev.paxoskv.node.tools.imports.ImportEntry;
import dev.paxoskv.node.tools.imports.InvalidExportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv import}: writes the keys and values of an export, in transactions of many keys. */
@Command(
        name = "import",
        description = "Import keys and values from an export of PaxosKV, Consul or etcd.",
        footer = """
                The command reads the output of 'paxoskv export', 'consul kv export' or 'etcdctl get -w json', and \
                replaces existing keys. The input can contain several exports of the same kind. The output of \
                'etcdctl get --keys-only' is rejected.

                Leases and Consul's flags are not imported. A key with a lease would become permanent, and a lock \
                would stay held until you delete its key. So the command fails at such a key, unless you give \
                --skip-leased or --include-leased.

                The command checks a file completely before the first write, and a pipe while it writes. It writes \
                up to 128 keys per transaction, and waits up to 2 minutes for a leader. If an import is interrupted, \
                you can safely repeat it, or continue it with the --skip value that the error shows.

                JSON fields: imported, kept. With --dry-run, each key has an object with 'key' and 'value'.

                Examples:
                  paxoskv import all.jsonl
                  paxoskv import all.jsonl --if-absent       # keep the values of existing keys
                  paxoskv import consul.json --dry-run       # print the keys and values
                  etcdctl get --prefix '' -w json | paxoskv import --skip-leased -
                  echo '{"key": "color", "value": "red"}' | paxoskv import --partial -
                """)
public final class ImportCommand extends ClientCommand {
    @Option(names = "--if-absent", description = "Write only keys that do not exist.")
    private boolean ifAbsent;

    @Option(
            names = "--skip",
            paramLabel = "N",
            description = "Skip the first N lines, which were imported before; for Consul and etcdctl, N keys.")
    private long skip;

    @Option(
            names = "--skip-leased",
            description = "Omit keys that have a lease, such as locks, which an import would make permanent.")
    private boolean skipLeased;

    @Option(names = "--include-leased", description = "Import keys that have a lease as permanent keys.")
    private boolean includeLeased;

    @Option(
            names = "--partial",
            description = "Accept an export that lacks its last line or has another number of keys than this line"
                    + " says, or the output of 'etcdctl get --limit'.")
    private boolean partial;

    @Option(
            names = "--format",
            paramLabel = "SOURCE",
            description = "'paxoskv', 'consul' or 'etcd'. Needed only for input that is not an unchanged export,"
                    + " such as lines that jq made of one.")
    private @Nullable ExportFormat format;

    @Option(names = "--dry-run", description = "Check the file and print its keys and values. Needs no cluster.")
    private boolean dryRun;

    @Parameters(paramLabel = "FILE", description = "The file to import; '-' reads standard input.")
    private String file = "";

    @Mixin
    private Output output = new Output();

    private long listed;

    public ImportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (skip < 0) {
            throw new CommandFailure(ExitCode.USAGE, "invalid --skip " + skip + ": expected 0 or more");
        }
        if (skipLeased && includeLeased) {
            throw new CommandFailure(ExitCode.USAGE, "give either --skip-leased or --include-leased");
        }
        TextInput input = new TextInput(console, file);
        List<String> warnings = dryRun ? list(input) : write(input);
        warnings.forEach(warning -> console.err().println("paxoskv: warning: " + warning));
        return ExitCode.OK;
    }

    private List<String> list(TextInput input) {
        try {
            List<String> warnings = read(input, _ -> {}, (entry, _) -> print(entry));
            if (output.isText()) {
                console.out()
                        .println("would import " + listed + " keys" + (ifAbsent ? ", except those that exist" : ""));
            }
            return warnings;
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, describe(input, e));
        }
    }

    private void print(ImportEntry entry) {
        if (output.isRaw()) {
            Output.printRow(console, entry.keyBytes(), entry.valueBytes());
        } else {
            output.printWithValues(
                    console, OneLine.of(entry.keyBytes()), List.of(entry.valueBytes()), () -> json(entry));
        }
        console.requireOutput();
        listed++;
    }

    private static ObjectNode json(ImportEntry entry) {
        ObjectNode json = OutputJson.object();
        OutputJson.putBytes(json, "key", entry.keyBytes());
        OutputJson.putBytes(json, "value", entry.valueBytes());
        return json;
    }

    private List<String> write(TextInput input) {
        try (ImportBatches batches = new ImportBatches(endpoints.connect(), console.err()::println, ifAbsent, skip)) {
            try {
                List<String> warnings = write(input, batches);
                String kept = batches.kept() == 0 ? "" : ", kept " + batches.kept() + " existing ones";
                output.print(
                        console,
                        "imported " + batches.written() + " keys" + kept,
                        Long.toString(batches.written()),
                        () -> OutputJson.object()
                                .put("imported", batches.written())
                                .put("kept", batches.kept()));
                return warnings;
            } catch (IOException e) {
                throw batches.resumable(new CommandFailure(ExitCode.ERROR, describe(input, e)));
            }
        }
    }

    private List<String> write(TextInput input, ImportBatches batches) throws IOException {
        long size = 0;
        if (input.isRegularFile()) {
            size = Files.size(Path.of(file));
            read(input, _ -> {}, (_, _) -> {}); // an invalid file changes nothing
        }
        try (ProgressBar bar = new ProgressBar(console, "bytes", size)) {
            List<String> warnings = read(input, bar::show, batches::add);
            batches.flush();
            return warnings;
        }
    }

    private List<String> read(TextInput input, LongConsumer progress, ObjLongConsumer<ImportEntry> receiver)
            throws IOException {
        try (TextReader text = new TextReader(new CountedInput(input.bytes(), progress), input.name())) {
            return ExportReader.read(
                    text, input.name(), new ExportReader.Options(format, skip, partial, leased()), receiver);
        }
    }

    private ExportReader.Leased leased() {
        if (skipLeased) {
            return ExportReader.Leased.SKIP;
        }
        return includeLeased ? ExportReader.Leased.INCLUDE : ExportReader.Leased.REJECT;
    }

    private static String describe(TextInput input, IOException failure) {
        return failure instanceof InvalidExportException
                ? String.valueOf(failure.getMessage())
                : input.describe(failure);
    }
}
