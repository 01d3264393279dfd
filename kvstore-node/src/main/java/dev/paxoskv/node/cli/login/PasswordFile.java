package dev.paxoskv.node.cli.login;

import dev.paxoskv.client.internal.input.ClientValues;
import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TextInput;
import dev.paxoskv.node.platform.input.PasswordText;

/** Reads a password from a file or from standard input: one line. Spaces belong to it, line ends do not. */
public final class PasswordFile {
    private PasswordFile() {}

    /** Reads a password that a user has already, and warns of white space around it. */
    public static String read(TextInput input) {
        String password = onlyLine(input);
        if (PasswordText.isPadded(password)) {
            input.console()
                    .err()
                    .println("paxoskv: warning: " + PasswordText.paddedIn(input.name()) + ", which is a part of it");
        }
        return password;
    }

    /** Reads a password that a user will get, and rejects white space around it. */
    static String readNew(TextInput input) {
        String password = onlyLine(input);
        if (PasswordText.isPadded(password)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    PasswordText.paddedIn(input.name())
                            + "; remove it. If it is meant, type the password, or use --new-user-password");
        }
        return password;
    }

    private static String onlyLine(TextInput input) {
        try {
            return ClientValues.password(input.name(), input.read(ClientValues.LONGEST_SECRET, ExitCode.USAGE));
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }
}
