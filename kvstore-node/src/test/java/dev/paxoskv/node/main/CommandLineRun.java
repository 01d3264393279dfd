package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The result of one run of the command line: in this process, or by the native executable if the tests select it. */
public record CommandLineRun(int exitCode, byte[] output, String errors) {

    public static CommandLineRun of(String... arguments) {
        return withInput(new byte[0], arguments);
    }

    public static CommandLineRun withInput(byte[] input, String... arguments) {
        if (NativeExecutable.isSelected()) {
            return ofProcess(NativeExecutable.command(arguments), input);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = execute(new ByteArrayInputStream(input), out, err, arguments);
        return new CommandLineRun(exitCode, out.toByteArray(), err.toString(UTF_8));
    }

    /** Runs a process until it exits, and kills one that hangs. */
    public static CommandLineRun ofProcess(ProcessBuilder command, byte[] input) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Process process = command.start();
            try {
                Future<byte[]> output = threads.submit(process.getInputStream()::readAllBytes);
                Future<byte[]> errors = threads.submit(process.getErrorStream()::readAllBytes);
                var _ = threads.submit(
                        () -> { // fails if the command does not read all of it
                            try (OutputStream in = process.getOutputStream()) {
                                return new ByteArrayInputStream(input).transferTo(in);
                            }
                        });
                if (!process.waitFor(TestCluster.PATIENCE)) {
                    process.toHandle().destroyForcibly(); // keeps the streams open, so that the caller sees the output
                }
                return new CommandLineRun(process.waitFor(), output.get(), new String(errors.get(), UTF_8));
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | ExecutionException | InterruptedException failure) {
            throw new IllegalStateException("cannot run " + command.command(), failure);
        }
    }

    /** Runs a command whose output is read before it ends. */
    public static void printingTo(OutputStream output, String... arguments) {
        var _ = execute(InputStream.nullInputStream(), output, OutputStream.nullOutputStream(), arguments);
    }

    /** Runs a command in this process, and returns its exit code. */
    public static int execute(InputStream in, OutputStream out, OutputStream err, String... arguments) {
        return execute(
                new Console(in, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)), arguments);
    }

    public static int execute(Console console, String... arguments) {
        return PaxosKv.commandLine(console, arguments).execute(arguments);
    }

    public String text() {
        return new String(output, UTF_8);
    }
}
