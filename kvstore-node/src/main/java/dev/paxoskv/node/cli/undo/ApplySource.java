package dev.paxoskv.node.cli.undo;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.tools.desired.DesiredKeys;
import dev.paxoskv.node.tools.desired.SourceDirectory;
import dev.paxoskv.node.tools.desired.SourceFile;
import dev.paxoskv.node.tools.desired.SourceFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name the file or the directory of {@code apply}, and say how to read it. */
@SuppressWarnings("unused") // picocli sets the fields
final class ApplySource {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A file or a directory; '-' reads standard input.")
    private @Nullable String file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "'yaml', 'json', 'properties', 'jsonl' for an export, or 'directory' (default: by the name"
                    + " of FILE; JSON and exports also by their content).")
    private @Nullable SourceFormat format;

    @Option(names = "--allow-empty", description = "Accept a FILE without keys. With --prune, that empties the prefix.")
    private boolean allowsEmpty;

    @Option(
            names = "--exact-files",
            description = "For a directory, store the bytes of each file, with all line ends and a byte order mark.")
    private boolean exactFiles;

    @Option(
            names = "--partial",
            description =
                    "Accept an export that lacks its last line, or has another number of keys than this line says.")
    private boolean partial;

    boolean isGiven() {
        return file != null || format != null || allowsEmpty || exactFiles || partial;
    }

    boolean isStandardInput() {
        return TextInput.STANDARD_INPUT.equals(file);
    }

    /** Reads and checks all keys. */
    DesiredKeys read(Console console, String prefix) {
        if (file == null || file.isEmpty()) { // an empty path would be the working directory
            throw new CommandFailure(ExitCode.USAGE, "give a FILE, a directory, or - for standard input");
        }
        TextInput input = new TextInput(console, file);
        DesiredKeys keys = new DesiredKeys(input.name(), prefix);
        try {
            read(input, keys).forEach(warning -> console.err().println("paxoskv: warning: " + warning));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, input.describe(e));
        }
        if (keys.isEmpty() && !allowsEmpty) {
            throw new CommandFailure(
                    ExitCode.ERROR, input.name() + " has no keys; if that is intended, add --allow-empty");
        }
        return keys;
    }

    private List<String> read(TextInput input, DesiredKeys keys) throws IOException {
        Path path = Path.of(input.argument());
        boolean isDirectory = !isStandardInput() && Files.isDirectory(path);
        if (isDirectory && (format == null || format == SourceFormat.DIRECTORY)) {
            return SourceDirectory.read(path, exactFiles, keys);
        }
        if (isDirectory) {
            throw new CommandFailure(
                    ExitCode.USAGE, input.name() + " is a directory, whose files are values; omit --format");
        }
        if (format == SourceFormat.DIRECTORY || exactFiles) {
            throw new CommandFailure(
                    ExitCode.USAGE, input.name() + " is not a directory; omit --format directory and --exact-files");
        }
        try (InputStream bytes = input.bytes()) {
            return SourceFile.read(
                    bytes,
                    format != null
                            ? format
                            : SourceFormat.ofFile(input.argument()).orElse(null),
                    partial,
                    keys);
        }
    }
}
