package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.PrintStream;

/**
 * The streams of a command. Results go to {@code out}, as bytes or as UTF-8 text; progress and errors go to {@code err}.
 * Tests pass their own streams and need no process.
 */
public record Console(InputStream in, PrintStream out, PrintStream err) {

    /** Returns the streams of this process. Text is UTF-8 in every locale. The caller flushes {@code out} before exit. */
    public static Console ofProcess() {
        return new Console(
                System.in, new PrintStream(System.out, false, UTF_8), new PrintStream(System.err, true, UTF_8));
    }
}
