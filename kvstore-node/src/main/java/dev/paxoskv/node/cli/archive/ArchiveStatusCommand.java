package dev.paxoskv.node.cli.archive;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.snapshot.SnapshotReport;
import dev.paxoskv.node.platform.input.Sizes;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.Catalog;
import dev.paxoskv.node.tools.backup.archive.Part;
import dev.paxoskv.node.tools.backup.archive.RestoreWindow;
import dev.paxoskv.node.tools.backup.encryption.Encryption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv archive status LOCATION}: shows what can be restored, from the names of the files. */
@Command(name = "status", description = "Show the times that an archive can restore, and its gaps.", footer = """
                The command exits with 1 if a file is missing. It does not check the content of the files. For that, \
                use 'paxoskv archive verify'.

                JSON fields: cluster_id, earliest_time, latest_time, first_revision, first_log_index, \
                last_log_index, gaps, bytes, snapshots, segments, end_known, start_missing, windows, clock_jumps, \
                encrypted, key_id.

                - 'end_known' is false if the file 'head' is lost.
                - 'start_missing' is true if the oldest snapshot is lost.
                - 'windows' lists the restorable periods, each with its own times and indexes. The 'gap_after' of a \
                period is 'skipped' if the members had already dropped the log that follows it, 'pending' if that \
                log is not archived yet, and 'missing' if its segments are lost.
                - 'clock_jumps' lists the periods in which a clock jumped, each with the times 'from' and 'to'.

                Examples:
                  paxoskv archive status s3://backups/archive
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class ArchiveStatusCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ArchiveInput input = new ArchiveInput();

    @Mixin
    private MaxAge maxAge = new MaxAge();

    @Mixin
    private Output output = new Output();

    ArchiveStatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        return input.checkArchive(console, maxAge.or(Duration.ZERO), archive -> {
            Optional<Encryption> encryption = input.encryptionOf(archive);
            List<String> lines = lines(archive);
            lines.add("encryption  "
                    + encryption.map(Encryption::text).orElse("unknown: cannot read the newest snapshot"));
            ObjectNode json = json(archive);
            encryption.ifPresent(known -> SnapshotReport.withEncryption(json, known));
            output.print(console, lines, () -> json);
            ArchiveInput.requireIntact(archive.catalog().losses());
            maxAge.check(archive, System.currentTimeMillis(), Duration.ZERO);
            return ExitCode.OK;
        });
    }

    private static List<String> lines(Archive archive) {
        Catalog catalog = archive.catalog();
        List<String> lines = new ArrayList<>(List.of("cluster     " + archive.cluster()));
        for (int i = 0; i < catalog.windows().size(); i++) {
            RestoreWindow window = catalog.windows().get(i);
            lines.add("restorable  from " + Times.local(window.fromMillis()) + " (revision " + window.firstRevision()
                    + ") to " + Times.withAge(window.toMillis()));
            if (i < catalog.gaps().size()) {
                lines.add("gap         " + catalog.gaps().get(i).text());
            }
        }
        catalog.missingBase().ifPresent(damage -> lines.add("damage      " + damage));
        if (!catalog.knowsItsEnd()) {
            lines.add("end         uncertain: the file head is missing or damaged");
        }
        for (Part.Doubt doubt : catalog.doubts()) {
            lines.add("clock jump  from " + Times.local(doubt.fromMillis()) + " to " + Times.local(doubt.toMillis())
                    + ": restorable only by revision");
        }
        lines.add("snapshots   " + catalog.snapshots().size());
        lines.add("segments    " + catalog.segments().size());
        lines.add("size        " + Sizes.text(catalog.bytes()));
        return lines;
    }

    private static ObjectNode json(Archive archive) {
        Catalog catalog = archive.catalog();
        ObjectNode json =
                OutputJson.object().put("cluster_id", archive.cluster().toString());
        span(json, catalog.windows().getFirst(), catalog.windows().getLast())
                .put("gaps", catalog.gaps().size())
                .put("bytes", Long.toString(catalog.bytes()))
                .put("snapshots", catalog.snapshots().size())
                .put("segments", catalog.segments().size())
                .put("end_known", catalog.knowsItsEnd())
                .put("start_missing", catalog.missingBase().isPresent());
        ArrayNode windows = json.putArray("windows");
        for (int i = 0; i < catalog.windows().size(); i++) {
            RestoreWindow window = catalog.windows().get(i);
            ObjectNode item = span(windows.addObject(), window, window);
            if (i < catalog.gaps().size()) {
                item.put("gap_after", catalog.gaps().get(i).cause().name().toLowerCase(Locale.ROOT));
            }
        }
        ArrayNode jumps = json.putArray("clock_jumps");
        for (Part.Doubt doubt : catalog.doubts()) {
            jumps.addObject()
                    .put("from", ArchiveInput.time(doubt.fromMillis()))
                    .put("to", ArchiveInput.time(doubt.toMillis()));
        }
        return json;
    }

    private static ObjectNode span(ObjectNode json, RestoreWindow first, RestoreWindow last) {
        return json.put("earliest_time", ArchiveInput.time(first.fromMillis()))
                .put("latest_time", ArchiveInput.time(last.toMillis()))
                .put("first_revision", Long.toString(first.firstRevision()))
                .put("first_log_index", Long.toString(first.firstSlot()))
                .put("last_log_index", Long.toString(last.lastSlot()));
    }
}
