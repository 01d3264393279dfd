package dev.paxoskv.node.cli.keys;

import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.KeyCount;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.OutputFile;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import dev.paxoskv.node.tools.desired.DesiredKeys;
import dev.paxoskv.node.tools.desired.SourceFormat;
import dev.paxoskv.node.tools.desired.SourceWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv export}: writes keys and values as JSON Lines, page by page, or in a format of {@code apply}. */
@Command(name = "export", description = "Export keys and values, all at one revision.", footer = """
                An export has no leases and no old versions, so use 'paxoskv snapshot save' for backups. To export \
                keys from a backup, use 'paxoskv snapshot get --export'.

                By default, the file has one JSON object per line. Bytes that are not UTF-8 are in the fields 'key_base64' and \
                'value_base64'. The last line shows that the export is complete:

                  {"key": "greeting", "value": "hello"}
                  {"key": "logo", "value_base64": "iVBORw0KGgo="}
                  {"end": true, "keys": 2}

                A key with a lease has the field 'lease', so that 'paxoskv import' can tell it from permanent keys.

                The other formats are for 'paxoskv apply'. They leave out the prefix and the keys with a lease, and \
                complete the prefix as that command does. If a format cannot hold a key or a value exactly, the command \
                fails and writes nothing.

                Examples:
                  paxoskv export > all.jsonl
                  paxoskv export --prefix app/ app.jsonl
                  paxoskv export --prefix app/ app.yaml
                  paxoskv export --prefix app/ --format directory config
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

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "'jsonl', 'yaml', 'json', 'properties' or 'directory' (default: jsonl, unless FILE ends with"
                    + " .yaml, .yml or .properties).")
    private @Nullable SourceFormat format;

    @Option(names = "--force", description = "Replace FILE even if it is not an earlier export.")
    private boolean force;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file to create, or an export to replace (default, or '-': standard output).")
    private OutputFile.@Nullable OrDirectory file;

    public ExportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (file == null || file.isStandardOutput()) {
            if (format == SourceFormat.DIRECTORY) {
                throw new CommandFailure(ExitCode.USAGE, "--format directory needs the name of a new directory");
            }
            export(console.out());
            return ExitCode.OK;
        }
        if (file.endsWithSlash() && format != SourceFormat.DIRECTORY) {
            throw new CommandFailure(
                    ExitCode.USAGE, file + "/ is a directory; name a file in it, or add --format directory");
        }
        long exported;
        try {
            exported = format == SourceFormat.DIRECTORY ? createDirectory(file) : exportTo(file.location());
        } catch (IOException e) {
            throw file.failure(e);
        } catch (UncheckedIOException e) {
            throw file.failure(Objects.requireNonNull(e.getCause()));
        }
        console.err().println("exported " + exported + " keys to " + file);
        return ExitCode.OK;
    }

    private long createDirectory(OutputFile target) throws IOException {
        Path path = Path.of(target.toString());
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailure(ExitCode.ERROR, target + " exists; nothing was written. Name a new directory");
        }
        DesiredKeys keys = permanentKeys();
        SourceWriter.directory(keys, path);
        return keys.size();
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
        SourceFormat chosen = format != null
                ? format
                : SourceFormat.ofFile(file == null ? "" : file.toString()).orElse(SourceFormat.JSONL);
        if (chosen == SourceFormat.JSONL) {
            ExportWriter writer = new ExportWriter(out, skipLeased);
            readKeys(prefix, writer::add);
            writer.finish(console);
            return writer.exported();
        }
        DesiredKeys keys = permanentKeys(); // all first, because these formats do not show that they are truncated
        try {
            out.write(SourceWriter.file(keys, chosen));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return keys.size();
    }

    private DesiredKeys permanentKeys() {
        String folder = DesiredKeys.folder(Objects.requireNonNullElse(prefix, ""));
        DesiredKeys keys = new DesiredKeys("the export", folder);
        long seen = readKeys(folder, entry -> {
            if (entry.lease() == null) {
                keys.addKey(entry.key().toByteArray(), entry.value().toByteArray(), 0);
            }
            return true;
        });
        if (seen > keys.size()) {
            console.err().println("skipped " + (seen - keys.size()) + " keys with a lease");
        }
        return keys;
    }

    /** Passes on keys while the receiver wants more, and returns their number. */
    private long readKeys(@Nullable String below, Predicate<Entry> receiver) {
        AtomicLong seen = new AtomicLong();
        try (RestClient client = endpoints.connect()) {
            Call first = read.call(KeyCalls.LIST, client, console);
            long count = client.send(KeyCalls.count(KeyCalls.below(first, below, null)), KeyCount.class)
                    .count();
            try (ProgressBar bar = new ProgressBar(console, "keys", count)) {
                KeyPages.read(console, client, first, below, false, Long.MAX_VALUE, item -> {
                    bar.show(seen.incrementAndGet());
                    return receiver.test(item.value());
                });
            }
        }
        return seen.get();
    }
}
