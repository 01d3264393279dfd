package dev.paxoskv.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.common.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/** The result of one run of the command line. */
public record CommandLineRun(int exitCode, byte[] output, String errors) {

    public static CommandLineRun of(String... arguments) {
        return withInput(new byte[0], arguments);
    }

    public static CommandLineRun withInput(byte[] input, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = execute(new ByteArrayInputStream(input), out, err, arguments);
        return new CommandLineRun(exitCode, out.toByteArray(), err.toString(UTF_8));
    }

    /** Runs a command whose output is read before it ends. */
    public static void printingTo(OutputStream output, String... arguments) {
        var _ = execute(InputStream.nullInputStream(), output, OutputStream.nullOutputStream(), arguments);
    }

    private static int execute(InputStream in, OutputStream out, OutputStream err, String... arguments) {
        Console console = new Console(in, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return PaxosKv.commandLine(console, arguments).execute(arguments);
    }

    public String text() {
        return new String(output, UTF_8);
    }
}
