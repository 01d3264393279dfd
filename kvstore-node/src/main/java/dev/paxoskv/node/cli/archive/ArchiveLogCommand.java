package dev.paxoskv.node.cli.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.HashCheckOption;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.platform.input.PointInTime;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.OperationText;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.ChangeLog;
import dev.paxoskv.node.tools.backup.archive.Gap;
import dev.paxoskv.node.tools.backup.archive.LoadedSnapshot;
import dev.paxoskv.node.tools.backup.archive.Part;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paxoskv archive log LOCATION}: prints who changed which keys, and when. */
@Command(name = "log", description = "Print who changed which keys, and when.", footer = """
                Each line has the time, the revision, the user, the request, 'put' or 'delete', and the key, \
                separated by tabs. The oldest change is first. The user is '-' if the client had not logged in. The \
                formats 'wide', 'json' and 'yaml' also have the new values. The command exits with 1 if the archive \
                has a gap in the period.

                For a snapshot, the command prints the history that was not yet compacted. Times are then exact to a \
                second, and an unknown field is '-', or is missing in JSON.

                JSON fields: time, revision, user, request, type, key, value. The 'type' is 'put' or 'delete'. With \
                --admin, there is also the type 'admin', which has the field 'change'. JSON and -o raw have times in \
                UTC.

                Examples:
                  paxoskv archive log s3://backups/archive --prefix config/ --from 10:30 --to 10:45
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class ArchiveLogCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Console console;

    @Mixin
    private ArchiveInput input = new ArchiveInput();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys with this prefix (default: all).")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "POINT",
            description = "Begin after this point: " + ArchiveInput.POINT + " (default: the oldest).")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "POINT", description = "End at this point (default: the newest).")
    private @Nullable String to;

    @Option(names = "--author", paramLabel = "USER", description = "Only the changes of this user (default: all).")
    private @Nullable String author;

    @Option(names = "--admin", description = "Also print the changes of users, roles, quotas and classes.")
    private boolean admin;

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private HashCheckOption hashCheck = new HashCheckOption();

    @Mixin
    private Output output = new Output();

    ArchiveLogCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Optional<PointInTime> start = ArchiveInput.point("--from", from);
        Optional<PointInTime> end = ArchiveInput.point("--to", to);
        byte[] keys = prefix.getBytes(UTF_8);
        return input.of(console).use(KeyRange.ofPrefix(keys), work, hashCheck, backup -> {
            if (backup instanceof Archive archive && (start.isPresent() || end.isPresent())) {
                archive.catalog().doubts().forEach(this::warn);
            }
            if (admin && backup instanceof LoadedSnapshot) {
                console.err().println("warning: a snapshot has no changes of users, roles, quotas and classes");
            }
            Clock now = ArchiveInput.now();
            Printer printer = new Printer();
            try (Console.Batch _ = console.batch()) {
                backup.changes(keys, start, end, now, work.path(), printer);
            }
            if (printer.hidden > 0) {
                console.err()
                        .println("changes of users, roles, quotas and classes: " + printer.hidden
                                + "; add --admin to print them");
            }
            console.err()
                    .println("searched from "
                            + start.map(point -> ArchiveInput.describe(point, now))
                                    .orElse(backup.start())
                            + end.map(point -> " to " + ArchiveInput.describe(point, now))
                                    .orElse("") + "; " + backup.end());
            if (printer.isIncomplete) {
                throw new CommandFailure(
                        ExitCode.ERROR, "the list is incomplete, because the archive has a gap in that period");
            }
            return ExitCode.OK;
        });
    }

    private void warn(Part.Doubt doubt) {
        console.err()
                .println("warning: a clock jumped, so times from " + Times.local(doubt.fromMillis()) + " to "
                        + Times.local(doubt.toMillis()) + " may be wrong");
    }

    private final class Printer implements ChangeLog.Reader {
        private long hidden;
        private boolean isIncomplete;

        @Override
        public void administered(ChangeLog.Administration change) {
            if (author != null && !author.equals(change.user())) {
                return;
            }
            if (!admin) {
                hidden++;
                return;
            }
            String request = switch (change.operation()) {
                case Operation.QuotaOperation _ -> "quota";
                case Operation.ClassOperation _ -> "class";
                case Operation _ -> "auth";
            };
            ObjectNode json = json(change.millis(), change.revision(), change.user())
                    .put("request", request)
                    .put("type", "admin")
                    .put("change", OperationText.of(change.operation()));
            String line = line(change.millis(), json, OneLine.of(OperationText.of(change.operation())));
            output.print(console, line, line, () -> json);
            console.requireOutput();
        }

        @Override
        public boolean changed(ChangeLog.Change change) {
            if (author != null && !author.equals(change.user())) {
                return true;
            }
            ObjectNode json = json(change);
            String line = line(change.millis(), json, OneLine.of(change.key()));
            boolean withValue = output.isWide() && !change.version().isTombstone();
            output.printWithValues(
                    console, line, withValue ? List.of(change.version().value()) : List.of(), () -> json);
            return !console.out().checkError();
        }

        @Override
        public void skipped(Gap gap) {
            console.err().println("warning: the archive has no changes " + gap.text());
            isIncomplete |= gap.cause() != Gap.Cause.PENDING;
        }
    }

    /** The raw format is for scripts, so it has UTC like JSON. */
    private String line(long millis, ObjectNode json, String subject) {
        return String.join(
                "\t",
                output.isRaw() || millis == 0 ? json.path("time").asText("-") : Times.local(millis),
                json.path("revision").asText(),
                json.has("user") ? OneLine.of(json.path("user").asText()) : "-",
                json.path("request").asText("-"),
                json.path("type").asText(),
                subject);
    }

    private static ObjectNode json(long millis, long revision, String user) {
        ObjectNode json = OutputJson.object();
        if (millis != 0) {
            json.put("time", TIME.format(Instant.ofEpochMilli(millis)));
        }
        json.put("revision", Long.toString(revision));
        return user.isEmpty() ? json : json.put("user", user);
    }

    private static ObjectNode json(ChangeLog.Change change) {
        Version version = change.version();
        ObjectNode json = json(change.millis(), version.modRevision(), change.user());
        if (!change.request().isEmpty()) {
            json.put("request", change.request());
        }
        json.put("type", version.isTombstone() ? "delete" : "put");
        OutputJson.putBytes(json, "key", change.key());
        if (!version.isTombstone()) {
            OutputJson.putBytes(json, "value", version.value());
        }
        return json;
    }
}
