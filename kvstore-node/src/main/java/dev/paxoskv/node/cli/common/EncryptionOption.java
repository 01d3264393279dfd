package dev.paxoskv.node.cli.common;

import dev.paxoskv.client.internal.input.Spelling;
import dev.paxoskv.node.platform.input.Causes;
import dev.paxoskv.node.tools.backup.encryption.KeyRing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of all commands that write or read snapshots and archives. */
public final class EncryptionOption {
    private static final String VARIABLE = "PAXOSKV_ENCRYPTION_KEY_FILE";
    /** Kubernetes sets these for a Service with a name such as {@code paxoskv-encrypted}. */
    private static final String OF_SERVICE = ".*_(SERVICE_HOST|PORT(_.*)?)";

    @Option(
            names = "--encryption-key-file",
            paramLabel = "FILE",
            description = "Encrypt and decrypt snapshots and archives with the keys in this file (- for standard"
                    + " input); see 'paxoskv snapshot keygen'. Default: $PAXOSKV_ENCRYPTION_KEY_FILE.")
    private @Nullable TextInput file;

    private @Nullable KeyRing keys;

    /** Reads the file once, because it may be a pipe. An invalid one ends the command. */
    public KeyRing keys() {
        if (keys == null) {
            try {
                keys = read();
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.USAGE, Causes.of(e));
            }
        }
        return keys;
    }

    private KeyRing read() throws IOException {
        if (file == null) {
            String name = System.getenv().getOrDefault(VARIABLE, "").strip();
            return name.isEmpty() ? KeyRing.NONE : KeyRing.read(Path.of(name));
        }
        return file.isStandardInput()
                ? KeyRing.of(file.name(), file.read(KeyRing.MOST_CHARS, ExitCode.USAGE))
                : KeyRing.read(Path.of(file.argument()));
    }

    /** The same for a command that writes. It fails if an unusable variable may have been meant to turn encryption on. */
    public KeyRing keysToWrite() {
        if (keys().isEmpty()) {
            requireNoRequest(System.getenv().keySet());
        }
        return keys();
    }

    static void requireNoRequest(Set<String> variables) {
        for (String name : variables) {
            if (resemblesVariable(name.toUpperCase(Locale.ROOT))) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        (name.equals(VARIABLE) ? VARIABLE + " is empty" : "unknown variable " + name)
                                + "; name a key file in " + VARIABLE + ", or unset " + name
                                + " to write without encryption");
            }
        }
    }

    private static boolean resemblesVariable(String name) {
        return (name.startsWith("PAXOSKV_ENCRYPT") && !name.matches(OF_SERVICE))
                || Spelling.closest(name, List.of(VARIABLE)).isPresent();
    }
}
