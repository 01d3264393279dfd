package dev.paxoskv.node.cli.archive;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.cli.common.WorkDirectory;
import dev.paxoskv.node.platform.input.Times;
import dev.paxoskv.node.tools.backup.archive.Archive;
import dev.paxoskv.node.tools.backup.archive.Verification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code paxoskv archive verify LOCATION}: replays an archive, and compares hashes. */
@Command(
        name = "verify",
        description = "Replay a whole archive, and compare its hashes with those that the cluster recorded.",
        footer = """
                The command exits with 1 if a file is missing, truncated or changed. It also does so if the \
                archiver has stopped. To verify an archive that has ended, add --max-age 0s.

                JSON fields: cluster_id, latest_time, snapshots, commands, replay_ms, hashes, gaps, problems.

                Examples:
                  paxoskv archive verify s3://backups/archive
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
final class ArchiveVerifyCommand implements Callable<Integer> {
    private static final Duration DEFAULT_MAX_AGE = Duration.ofHours(1);

    private final Console console;

    @Mixin
    private ArchiveInput input = new ArchiveInput();

    @Mixin
    private MaxAge maxAge = new MaxAge();

    @Mixin
    private WorkDirectory work = new WorkDirectory();

    @Mixin
    private Output output = new Output();

    ArchiveVerifyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        return input.checkArchive(console, maxAge.or(DEFAULT_MAX_AGE), archive -> {
            long opened = System.currentTimeMillis();
            Verification result = archive.verify(work.path());
            output.print(console, lines(archive, result), () -> json(archive, result));
            ArchiveInput.requireIntact(result.problems());
            maxAge.check(archive, opened, DEFAULT_MAX_AGE);
            return ExitCode.OK;
        });
    }

    private static List<String> lines(Archive archive, Verification result) {
        List<String> lines = new ArrayList<>();
        lines.add("cluster     " + archive.cluster());
        lines.add("snapshots   " + result.snapshots() + " intact");
        lines.add("replayed    " + result.commands() + " commands in "
                + result.replayTime().toMillis() + " ms");
        lines.add("hashes      " + result.hashes() + " equal");
        lines.add("ends        " + Times.withAge(archive.catalog().endMillis()));
        archive.catalog().gaps().forEach(gap -> lines.add("gap         " + gap.text()));
        return lines;
    }

    private static ObjectNode json(Archive archive, Verification result) {
        ObjectNode json = OutputJson.object()
                .put("cluster_id", archive.cluster().toString())
                .put("latest_time", ArchiveInput.time(archive.catalog().endMillis()))
                .put("snapshots", result.snapshots())
                .put("commands", Long.toString(result.commands()))
                .put("replay_ms", Long.toString(result.replayTime().toMillis()))
                .put("hashes", Long.toString(result.hashes()))
                .put("gaps", archive.catalog().gaps().size());
        result.problems().forEach(json.putArray("problems")::add);
        return json;
    }
}
