package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** Passwords that the user types. */
public final class PasswordPrompt {
    /** The terminal of this process, even if its input or output is redirected, as in {@code $(paxoskv login)}. */
    private static final File TERMINAL = new File("/dev/tty");

    /** A terminal does not accept longer lines. */
    private static final int LONGEST_LINE = 4096;

    private PasswordPrompt() {}

    /**
     * Asks for a password on the terminal, without showing it.
     *
     * @param alternative the options that give the password without a terminal
     * @throws CommandFailure if there is no terminal, or it was closed
     */
    public static String ask(String prompt, String alternative) {
        String typed;
        try (InputStream keys = new FileInputStream(TERMINAL);
                OutputStream screen = new FileOutputStream(TERMINAL)) {
            screen.write(prompt.getBytes(UTF_8));
            typed = readHidden(keys);
            screen.write('\n');
        } catch (CharacterCodingException _) {
            throw new CommandFailure(ExitCode.USAGE, "the password is not UTF-8; set the terminal to UTF-8");
        } catch (IOException _) {
            typed = null;
        }
        if (typed == null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "no password: there is no terminal to ask for it; use " + alternative);
        }
        return typed;
    }

    private static @Nullable String readHidden(InputStream keys) throws IOException {
        Thread interrupted = new Thread(() -> setTerminal("echo"));
        Runtime.getRuntime().addShutdownHook(interrupted); // Ctrl-C must not leave a terminal that shows nothing
        setTerminal("-echo");
        try {
            return readLine(keys);
        } finally {
            setTerminal("echo");
            Runtime.getRuntime().removeShutdownHook(interrupted);
        }
    }

    /** Reads one line, because the next ones are for other commands. A terminal returns them one by one. */
    private static @Nullable String readLine(InputStream keys) throws IOException {
        byte[] line = new byte[LONGEST_LINE];
        int length = keys.read(line);
        if (length < 0) {
            return null;
        }
        return UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(line, 0, length))
                .toString()
                .replaceFirst("\r?\n$", "");
    }

    private static void setTerminal(String mode) {
        try {
            new ProcessBuilder("stty", mode)
                    .redirectInput(TERMINAL)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException _) {
            // without stty, the terminal shows the password
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
