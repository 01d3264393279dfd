package dev.paxoskv.node.cli.encryption;

import dev.paxoskv.node.cli.console.Causes;
import dev.paxoskv.node.cli.console.CommandFailure;
import dev.paxoskv.node.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of all commands that write or read snapshots and archives. */
public final class EncryptionOption {
    @Option(
            names = "--encryption-key-file",
            paramLabel = "FILE",
            description = "Encrypt and decrypt snapshots and archives with the keys in this file; see 'paxoskv snapshot"
                    + " keygen'. Default: $PAXOSKV_ENCRYPTION_KEY_FILE.")
    private @Nullable String file;

    private @Nullable Keys keys;

    /** Reads the file once, because it may be a pipe. An invalid one ends the command. */
    public Keys keys() {
        if (keys == null) {
            String name = file != null
                    ? file
                    : System.getenv()
                            .getOrDefault("PAXOSKV_ENCRYPTION_KEY_FILE", "")
                            .strip();
            try {
                keys = file == null && name.isEmpty() ? Keys.NONE : Keys.read(Path.of(name));
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.USAGE, Causes.of(e));
            }
        }
        return keys;
    }
}
