package dev.paxoskv.node.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.KeyCount;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.node.archive.SnapshotOutput;
import dev.paxoskv.node.archive.location.SnapshotLocation;
import dev.paxoskv.node.cli.client.ClientCommand;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.ProgressBar;
import dev.paxoskv.node.input.Causes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code paxoskv export}: writes keys and values as JSON Lines, page by page. */
@Command(
        name = "export",
        description = "Export keys and values as JSON Lines, all at one revision.",
        footer = {
            "",
            "One object per line, with key and value, or key_base64 and value_base64 if they are not UTF-8.",
            "A last line with \"end\" shows that the export is complete. Leases and old versions are not exported:",
            "use 'paxoskv snapshot save' for backups.",
            "",
            "Examples:",
            "  paxoskv export > all.jsonl",
            "  paxoskv export --prefix app/ app.jsonl",
            "  paxoskv export --context test | paxoskv import --context local -"
        })
public final class ExportCommand extends ClientCommand {
    @Mixin
    private ReadFlags read = new ReadFlags();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Export only keys with this prefix.")
    private @Nullable String prefix;

    @Option(
            names = "--skip-leased",
            description = "Leave out keys that have a lease, such as locks. An import makes them permanent.")
    private boolean skipLeased;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The file to create or replace (default, or '-': standard output).")
    private @Nullable Path file;

    private long exported;
    private long leased;

    public ExportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (file == null || file.toString().equals("-")) {
            export(console.out());
            return ExitCode.OK;
        }
        try (SnapshotOutput out = SnapshotLocation.of(file).write(false)) {
            out.restart();
            OutputStream buffered = new BufferedOutputStream(out, 1 << 16);
            export(buffered);
            buffered.flush();
            out.complete(null);
        } catch (IOException e) {
            throw unwritable(e);
        } catch (UncheckedIOException e) {
            throw unwritable(Objects.requireNonNull(e.getCause()));
        }
        console.err().println("exported " + exported + " keys to " + file);
        return ExitCode.OK;
    }

    private CommandFailure unwritable(IOException failure) {
        return new CommandFailure(ExitCode.ERROR, "cannot write " + file + ": " + Causes.of(failure));
    }

    private void export(OutputStream out) {
        try (RestClient client = endpoints.connect()) {
            Call first = read.call(KeyCalls.LIST, client, console);
            long count = client.send(KeyCalls.count(KeyCalls.below(first, prefix, null)), KeyCount.class)
                    .count();
            try (ProgressBar bar = new ProgressBar(console, "keys", count)) {
                KeyPages.read(client, first, prefix, false, Long.MAX_VALUE, item -> {
                    add(out, item.value());
                    bar.show(exported + (skipLeased ? leased : 0));
                    return !hasFailed(out);
                });
            }
        }
        if (hasFailed(out)) {
            return; // the missing last line shows that the export is not complete
        }
        write(out, OutputJson.object().put("end", true).put("keys", exported));
        if (leased > 0) {
            console.err()
                    .println(
                            skipLeased
                                    ? "skipped " + leased + " keys with a lease"
                                    : "paxoskv: warning: an import makes locks and expiring keys permanent (keys with a lease: "
                                            + leased + "); --skip-leased leaves them out");
        }
    }

    private void add(OutputStream out, Entry item) {
        leased += item.lease() == null ? 0 : 1;
        if (item.lease() == null || !skipLeased) {
            write(out, entry(item));
            exported++;
        }
    }

    /** Streams that print remember failures instead of throwing exceptions. */
    private static boolean hasFailed(OutputStream out) {
        return out instanceof PrintStream printed && printed.checkError();
    }

    private static ObjectNode entry(Entry item) {
        ObjectNode entry = OutputJson.object();
        OutputJson.putBytes(entry, "key", item.key());
        OutputJson.putBytes(entry, "value", item.value());
        if (item.lease() != null) {
            entry.put("lease", item.lease());
        }
        return entry;
    }

    private static void write(OutputStream out, ObjectNode line) {
        try {
            out.write((OutputJson.print(line) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
