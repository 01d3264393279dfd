package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.node.archive.encryption.KeyRing;
import dev.paxoskv.node.input.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of all commands that write or read snapshots and archives. */
public final class EncryptionOption {
    private static final String VARIABLE = "PAXOSKV_ENCRYPTION_KEY_FILE";

    @Option(
            names = "--encryption-key-file",
            paramLabel = "FILE",
            description = "Encrypt and decrypt snapshots and archives with the keys in this file; see 'paxoskv snapshot"
                    + " keygen'. Default: $PAXOSKV_ENCRYPTION_KEY_FILE.")
    private @Nullable String file;

    private @Nullable KeyRing keys;

    /** Reads the file once, because it may be a pipe. An invalid one ends the command. */
    public KeyRing keys() {
        if (keys == null) {
            String name = file != null
                    ? file
                    : System.getenv().getOrDefault(VARIABLE, "").strip();
            try {
                keys = file == null && name.isEmpty() ? KeyRing.NONE : KeyRing.read(Path.of(name));
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.USAGE, Causes.of(e));
            }
        }
        return keys;
    }

    /** The same for a command that writes. It warns if a variable was probably meant to turn encryption on. */
    public KeyRing keysToWrite(Console console) {
        if (keys().isEmpty()) {
            if (System.getenv(VARIABLE) != null) {
                console.err()
                        .println("warning: writing without encryption: " + VARIABLE
                                + " is empty; name a key file in it, or unset it");
            }
            similarVariables(System.getenv().keySet())
                    .forEach(name -> console.err()
                            .println("warning: writing without encryption: unknown variable " + name + "; did you mean "
                                    + VARIABLE + "?"));
        }
        return keys();
    }

    static List<String> similarVariables(Set<String> names) {
        return names.stream()
                .filter(name -> !name.equals(VARIABLE))
                .filter(name -> name.startsWith("PAXOSKV_ENCRYPT")
                        || Spelling.closest(name, List.of(VARIABLE)).isPresent())
                .toList();
    }
}
