package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.location.SnapshotLocation;
import java.io.IOException;

/** The file that an argument tells a command to write. It can be a pipe, a device, or standard output. */
public sealed class OutputFile {
    private final Console console;
    private final SnapshotLocation location;

    /** The same, or an object in a bucket. */
    public static final class OrObject extends OutputFile {
        OrObject(Console console, SnapshotLocation named) {
            super(console, named);
        }
    }

    /** The same, or a new directory, if the other arguments of the command ask for one. */
    public static final class OrDirectory extends OutputFile {
        private final boolean endsWithSlash;

        OrDirectory(Console console, SnapshotLocation named, boolean endsWithSlash) {
            super(console, named);
            this.endsWithSlash = endsWithSlash;
        }

        public boolean endsWithSlash() {
            return endsWithSlash;
        }
    }

    /** A name such as {@code /dev/stdout} becomes the open stream, which keeps the position and the mode of a redirection. */
    OutputFile(Console console, SnapshotLocation named) {
        this.console = console;
        location = named.isStandardOutput() ? SnapshotLocation.of(console.in(), console.out()) : named;
    }

    public SnapshotLocation location() {
        return location;
    }

    public boolean isStandardOutput() {
        return location.isStandardOutput();
    }

    /** Returns the streams for the result of the command, which must not mix with the data. */
    public Console forResult() {
        return isStandardOutput() ? new Console(console.in(), console.err(), console.err()) : console;
    }

    /** Fails for a terminal, which would damage binary data. */
    public void requireBinary() {
        if (isStandardOutput() && console.out() instanceof TerminalStream) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "standard output is a terminal, which cannot take a snapshot; redirect it, and omit -t from"
                            + " 'docker exec' or 'kubectl exec'");
        }
    }

    /** Writes the JSON result of a command. */
    public void writeResult(JsonNode result) throws IOException {
        location.overwrite((result + "\n").getBytes(UTF_8));
    }

    /** Returns the failure that ends the command if this file cannot be written. */
    public RuntimeException failure(IOException cause) {
        return isStandardOutput() && console.out().checkError()
                ? new OutputFailure()
                : new CommandFailure(ExitCode.ERROR, "cannot write " + this + ": " + Causes.of(cause));
    }

    @Override
    public String toString() {
        return isStandardOutput() ? "standard output" : location.toString();
    }
}
