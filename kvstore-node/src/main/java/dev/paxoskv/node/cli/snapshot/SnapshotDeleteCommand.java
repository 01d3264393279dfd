package dev.paxoskv.node.cli.snapshot;

import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code paxoskv snapshot delete FILE}: deletes a snapshot, but no other file. */
@Command(
        name = "delete",
        description = "Delete a snapshot file, and the incomplete file (FILE.part) of an interrupted save.",
        footer = """
                The command deletes a file only if it is a snapshot. It succeeds if the file does not exist.

                JSON fields: file, deleted.

                Examples:
                  paxoskv snapshot delete backup.snapshot
                """)
@SuppressWarnings("unused") // picocli reads the fields of the options
public final class SnapshotDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "FILE", description = "The snapshot: a file, or s3://BUCKET/KEY.")
    private @Nullable SnapshotLocation file;

    @Mixin
    private Output output = new Output();

    SnapshotDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        SnapshotLocation deleted = Objects.requireNonNull(file, "picocli sets it");
        try {
            if (deleted.isStream()) {
                throw new IOException("it is a pipe or a device; name the file of the snapshot");
            }
            if (deleted.exists()) {
                String content = SnapshotInput.describe(deleted);
                deleted.delete();
                print("deleted " + deleted + ", " + content, deleted, true);
            } else {
                print("there is no file " + deleted, deleted, false);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot delete " + deleted + ": " + Causes.of(e));
        }
        deleteParts(deleted);
        return ExitCode.OK;
    }

    private void print(String text, SnapshotLocation location, boolean deleted) {
        output.print(
                console,
                text,
                Boolean.toString(deleted),
                () -> OutputJson.object().put("file", location.toString()).put("deleted", deleted));
    }

    /** Some users of a bucket may delete objects, but not list unfinished uploads, which no client can read. */
    private void deleteParts(SnapshotLocation deleted) {
        try {
            deleted.deleteParts();
        } catch (IOException e) {
            String problem = "cannot delete the incomplete files of " + deleted + ": " + Causes.of(e);
            if (deleted.path().isPresent()) {
                throw new CommandFailure(ExitCode.ERROR, problem);
            }
            console.err().println(problem);
        }
    }
}
