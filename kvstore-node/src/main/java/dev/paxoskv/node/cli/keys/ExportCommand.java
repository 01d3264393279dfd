package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.KeyCount;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv export}: writes keys and values as JSON Lines, page by page. */
@Command(name = "export", description = "Export keys and values as JSON Lines, all at one revision.", footer = """
                An export has no leases and no old versions, so use 'paxoskv snapshot save' for backups. To export \
                keys from a backup, use 'paxoskv snapshot get --export'.

                The file has one JSON object per line. Bytes that are not UTF-8 are in the fields 'key_base64' and \
                'value_base64'. The last line shows that the export is complete:

                  {"key": "greeting", "value": "hello"}
                  {"key": "logo", "value_base64": "iVBORw0KGgo="}
                  {"end": true, "keys": 2}

                A key with a lease has the field 'lease', so that 'paxoskv import' can tell it from permanent keys.

                Examples:
                  paxoskv export > all.jsonl
                  paxoskv export --prefix app/ app.jsonl
                  paxoskv export --context test | paxoskv import --context local -
                """)
public final class ExportCommand extends ClientCommand {
    @Mixin
    private ReadFlags read = new ReadFlags();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Export only keys with this prefix.")
    private @Nullable String prefix;

    @Option(
            names = "--skip-leased",
            description = "Omit keys that have a lease, such as locks, which an import would make permanent.")
    private boolean skipLeased;

    @Option(names = "--force", description = "Replace FILE even if it is not an earlier export.")
    private boolean force;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file to create, or an export to replace (default, or '-': standard output).")
    private @Nullable OutputFile file;

    public ExportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (file == null || file.isStandardOutput()) {
            export(console.out());
            return ExitCode.OK;
        }
        long exported;
        try {
            exported = exportTo(file.location());
        } catch (IOException e) {
            throw file.failure(e);
        } catch (UncheckedIOException e) {
            throw file.failure(Objects.requireNonNull(e.getCause()));
        }
        console.err().println("exported " + exported + " keys to " + file);
        return ExitCode.OK;
    }

    private long exportTo(SnapshotLocation target) throws IOException {
        requireReplaceable(target);
        try (SnapshotOutput out = target.write(false)) {
            out.restart();
            OutputStream buffered = new BufferedOutputStream(out, 1 << 16);
            long exported = export(buffered);
            buffered.flush();
            requireReplaceable(target); // it may have appeared meanwhile
            out.complete(null);
            return exported;
        }
    }

    private void requireReplaceable(SnapshotLocation target) throws IOException {
        Optional<Path> replaced = target.path().filter(Files::isRegularFile);
        if (!force && replaced.isPresent() && !ExportWriter.isEmptyOrExport(replaced.get())) {
            throw new CommandFailure(
                    ExitCode.ERROR,
                    target + " exists and is not an export; nothing was written. Use --force to replace it");
        }
    }

    /** Returns the number of exported keys. */
    private long export(OutputStream out) {
        ExportWriter writer = new ExportWriter(out, skipLeased);
        try (RestClient client = endpoints.connect()) {
            Call first = read.call(KeyCalls.LIST, client, console);
            long count = client.send(KeyCalls.count(KeyCalls.below(first, prefix, null)), KeyCount.class)
                    .count();
            try (ProgressBar bar = new ProgressBar(console, "keys", count)) {
                KeyPages.read(client, first, prefix, false, Long.MAX_VALUE, item -> {
                    bar.show(writer.seen() + 1);
                    return writer.add(item.value());
                });
            }
        }
        writer.finish(console);
        return writer.exported();
    }
}
