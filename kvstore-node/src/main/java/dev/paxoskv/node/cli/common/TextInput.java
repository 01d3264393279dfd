package dev.paxoskv.node.cli.common;

import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.platform.input.InvalidTextException;
import dev.paxoskv.node.platform.input.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The text that an argument names: a file, or standard input.
 *
 * @param argument a path, or {@link #STANDARD_INPUT}
 */
public record TextInput(Console console, String argument) {
    public static final String STANDARD_INPUT = Locations.STANDARD;

    /** Returns the name for messages. */
    public String name() {
        return isStandardInput() ? "standard input" : argument;
    }

    boolean isStandardInput() {
        return argument.equals(STANDARD_INPUT);
    }

    /** Returns whether the text can be read twice, unlike that of a pipe. */
    public boolean isRegularFile() {
        return !isStandardInput() && Files.isRegularFile(Path.of(argument));
    }

    /** Opens the bytes. The caller closes the stream. */
    public InputStream bytes() throws IOException {
        if (Locations.isUrl(argument)) {
            throw new IOException("this argument cannot be a URL; name a file, or - for standard input");
        }
        return Locations.file(console, argument).read();
    }

    /** Returns the whole text, or fails with this exit code. */
    public String read(int maxChars, int exitCode) {
        try (TextReader reader = new TextReader(bytes(), name())) {
            return reader.readRest(maxChars);
        } catch (IOException e) {
            throw new CommandFailure(exitCode, describe(e));
        }
    }

    /** Returns the message for a failure to read this text. */
    public String describe(IOException failure) {
        return (failure instanceof InvalidTextException ? "" : "cannot read " + name() + ": ") + Causes.of(failure);
    }
}
