package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.PrintStream;

/**
 * The streams of a command. Results go to {@code out}, as bytes or as UTF-8 text; progress and errors go to {@code err}.
 * Tests pass their own streams and need no process.
 */
public record Console(InputStream in, PrintStream out, PrintStream err) {

    /** The launchers set this property, because Java sees a terminal only if the input is one too. */
    private static final String OUT_IS_TERMINAL = "cli.terminal.out";

    /** Returns the streams of this process. Text is UTF-8 in every locale. The caller flushes {@code out} before exit. */
    public static Console ofProcess() {
        PrintStream out = new StandardOutput();
        return new Console(
                System.in,
                Boolean.getBoolean(OUT_IS_TERMINAL) ? new TerminalStream(out) : out,
                new TerminalStream(new PrintStream(System.err, true, UTF_8)));
    }

    /** Its end writes the rest of the output. */
    public interface Batch extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Buffers the output of a long list, for which a write of each line would take most of the time. A terminal gets each line at
     * once. A failure of the output may show only after the batch.
     */
    public Batch batch() {
        return out instanceof StandardOutput standard ? standard.beginBatch() : () -> {};
    }

    /** Returns whether a write has failed because the output is a pipe that its reader has closed. */
    public boolean isPipeClosed() {
        return out instanceof StandardOutput standard && standard.hasLostReader();
    }

    /**
     * Throws {@link OutputFailure} if a write has failed. Call it between the results of a command that only reads. A command
     * that changes something must finish its work instead, or say where it has stopped.
     */
    public void requireOutput() {
        if (out.checkError()) {
            throw new OutputFailure();
        }
    }
}
