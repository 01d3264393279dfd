package dev.paxoskv.node.cli.common;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of the commands that replay an archive or unpack a snapshot. */
@SuppressWarnings("unused") // picocli sets the field
public final class WorkDirectory {
    @Option(
            names = "--work-dir",
            paramLabel = "DIR",
            description = "The directory for a temporary copy of the store (default: $TMPDIR if it is writable, or else"
                    + " the system's temporary directory).")
    private @Nullable Path directory;

    /** Returns the directory, which may not exist yet. */
    public Path path() {
        return directory == null ? Path.of(System.getProperty("java.io.tmpdir")) : directory;
    }
}
