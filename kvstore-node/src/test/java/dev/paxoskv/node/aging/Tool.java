package dev.paxoskv.node.aging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs another program. */
final class Tool {
    private Tool() {}

    /** Returns its standard output, which also stays in a file, beside a log of its errors. It must succeed in time. */
    static String run(List<String> command, Path output, Duration limit) {
        Path log = Path.of(output + ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(output.toFile())
                    .redirectError(log.toFile())
                    .start();
            try {
                if (!process.waitFor(limit) || process.exitValue() != 0) {
                    throw new IllegalStateException(command.getFirst() + " failed or hangs; see " + log);
                }
                return Files.readString(output);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException("interrupted", stopped);
        }
    }
}
