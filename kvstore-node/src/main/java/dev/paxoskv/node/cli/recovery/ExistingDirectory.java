package dev.paxoskv.node.cli.recovery;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.platform.input.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Checks the {@code --data-dir} of commands that must not create it. */
final class ExistingDirectory {
    private ExistingDirectory() {}

    /** Tells a missing directory from one that this user cannot reach, whose data is not lost. */
    static void require(Path directory) {
        try {
            if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
                throw missing(directory);
            }
        } catch (NoSuchFileException _) {
            throw missing(directory);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, "cannot open " + directory + ": " + Causes.of(e));
        }
    }

    private static CommandFailure missing(Path directory) {
        return new CommandFailure(ExitCode.ERROR, "there is no directory " + directory + "; check --data-dir");
    }
}
